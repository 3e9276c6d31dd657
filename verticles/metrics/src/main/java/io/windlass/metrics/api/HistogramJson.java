package io.windlass.metrics.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.HistogramBucket;
import io.windlass.metrics.promql.series.Numbers;
import java.io.IOException;
import java.util.List;

/** Writes native histograms as the HTTP API of Prometheus has them. */
final class HistogramJson {
    private HistogramJson() {}

    static void write(JsonGenerator json, Histogram histogram) throws IOException {
        json.writeStartObject();
        json.writeStringField("count", Numbers.text(histogram.count()));
        json.writeStringField("sum", Numbers.text(histogram.sum()));
        List<HistogramBucket> buckets = histogram.buckets();
        if (!buckets.isEmpty()) {
            json.writeArrayFieldStart("buckets");
            for (HistogramBucket bucket : buckets) {
                json.writeStartArray();
                json.writeNumber(bucket.kind().rule());
                json.writeString(Numbers.text(bucket.lower()));
                json.writeString(Numbers.text(bucket.upper()));
                json.writeString(Numbers.text(bucket.count()));
                json.writeEndArray();
            }
            json.writeEndArray();
        }
        json.writeEndObject();
    }
}

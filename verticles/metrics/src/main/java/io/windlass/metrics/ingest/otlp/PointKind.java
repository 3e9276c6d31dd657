package io.windlass.metrics.ingest.otlp;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import io.windlass.metrics.ingest.Fields;

/** The kinds of data of a metric, with the numbers of their fields. */
enum PointKind {
    GAUGE(Metric.GAUGE_FIELD_NUMBER, NumberDataPoint.parser()),
    SUM(Metric.SUM_FIELD_NUMBER, NumberDataPoint.parser()),
    HISTOGRAM(Metric.HISTOGRAM_FIELD_NUMBER, HistogramDataPoint.parser()),
    EXPONENTIAL(Metric.EXPONENTIAL_HISTOGRAM_FIELD_NUMBER, ExponentialHistogramDataPoint.parser()),
    SUMMARY(Metric.SUMMARY_FIELD_NUMBER, SummaryDataPoint.parser());

    /** The field of a metric. */
    final int data;

    @SuppressWarnings("ImmutableEnumChecker") // Parsers have no state.
    final Parser<?> points;

    PointKind(int data, Parser<? extends Message> points) {
        this.data = data;
        this.points = DiscardUnknownFieldsParser.wrap(points);
    }

    /** The type in Prometheus. */
    String type(Fields points) {
        return switch (this) {
            case GAUGE -> "gauge";
            case SUM -> points.varint(Sum.IS_MONOTONIC_FIELD_NUMBER) == 0 ? "gauge" : "counter";
            case HISTOGRAM, EXPONENTIAL -> "histogram";
            case SUMMARY -> "summary";
        };
    }

    /** Whether each point is a state, and not the change since the last one. */
    boolean isCumulative(Fields points) {
        return this == GAUGE
                || this == SUMMARY
                || points.varint(Sum.AGGREGATION_TEMPORALITY_FIELD_NUMBER)
                        == AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE_VALUE;
    }
}

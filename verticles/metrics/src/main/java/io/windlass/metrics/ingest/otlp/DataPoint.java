package io.windlass.metrics.ingest.otlp;

import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.DataPointFlags;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.promql.series.BucketCounts;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.SampleBatch;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Turns a data point into samples.
 */
final class DataPoint {
    private static final int BUCKETS_MAX = 20_000;
    private static final int SCHEMA_MIN = -4;
    private static final int SCHEMA_MAX = 8;
    private static final long NANOS = 1_000_000;

    /** The threshold that Prometheus gives a histogram of OTLP. */
    private static final double THRESHOLD = 1e-128;

    private final UnaryOperator<Map<String, String>> labeling;
    private final SampleBatch batch;
    private final Consumer<Labels> series;
    private long timeMillis;
    private boolean isStale;

    /**
     * Prepares to translate a point.
     *
     * @param labeling turns its attributes into labels, with those of its metric and its resource
     * @param series names the series of the next samples of {@code batch}
     */
    DataPoint(UnaryOperator<Map<String, String>> labeling, SampleBatch batch, Consumer<Labels> series) {
        this.labeling = labeling;
        this.batch = batch;
        this.series = series;
    }

    long timeMillis() {
        return timeMillis;
    }

    /** Adds all samples and returns the point's labels, or throws {@link Untranslatable} before the first. */
    Labels add(PointKind kind, Object point) {
        return switch (kind) {
            case GAUGE, SUM -> number((NumberDataPoint) point);
            case HISTOGRAM -> histogram((HistogramDataPoint) point);
            case EXPONENTIAL -> exponential((ExponentialHistogramDataPoint) point);
            case SUMMARY -> summary((SummaryDataPoint) point);
        };
    }

    private Labels begin(List<KeyValue> attributes, long timeNanos, int flags) {
        timeMillis = Long.divideUnsigned(timeNanos, NANOS);
        isStale = (flags & DataPointFlags.DATA_POINT_FLAGS_NO_RECORDED_VALUE_MASK_VALUE) != 0;
        return Labels.of(labeling.apply(Attributes.read(attributes, key -> true)));
    }

    private void sample(Labels labels, double value) {
        series.accept(labels);
        batch.add(timeMillis, isStale ? Series.STALE_MARKER : value);
    }

    private static Labels suffixed(Labels labels, String suffix) {
        return labels.with(Labels.METRIC, labels.metric() + suffix);
    }

    private Labels number(NumberDataPoint point) {
        Labels labels = begin(point.getAttributesList(), point.getTimeUnixNano(), point.getFlags());

        if (!isStale && !point.hasAsInt() && !point.hasAsDouble()) {
            throw new Untranslatable("a data point has no value");
        }
        sample(labels, point.hasAsInt() ? (double) point.getAsInt() : point.getAsDouble());
        return labels;
    }

    private Labels histogram(HistogramDataPoint point) {
        Labels labels = begin(point.getAttributesList(), point.getTimeUnixNano(), point.getFlags());
        List<Long> counts = buckets(point.getBucketCountsList());
        List<Double> bounds = buckets(point.getExplicitBoundsList());
        if (!counts.isEmpty() && counts.size() != bounds.size() + 1) {
            throw new Untranslatable("a histogram needs one more bucket count than bounds");
        }
        if (isStale || point.hasSum()) {
            sample(suffixed(labels, "_sum"), point.getSum());
        }
        sample(suffixed(labels, "_count"), Fields.unsigned(point.getCount()));
        Labels bucket = suffixed(labels, "_bucket");
        double below = 0;
        for (int i = 0; i < bounds.size() && (isStale || !counts.isEmpty()); i++) {
            below += isStale ? 0 : Fields.unsigned(counts.get(i));
            sample(bucket.with("le", Numbers.plain(bounds.get(i))), below);
        }
        sample(bucket.with("le", "+Inf"), Fields.unsigned(point.getCount()));
        return labels;
    }

    private Labels summary(SummaryDataPoint point) {
        Labels labels = begin(point.getAttributesList(), point.getTimeUnixNano(), point.getFlags());
        sample(suffixed(labels, "_sum"), point.getSum());
        sample(suffixed(labels, "_count"), Fields.unsigned(point.getCount()));
        for (var quantile : point.getQuantileValuesList()) {
            sample(labels.with("quantile", Numbers.plain(quantile.getQuantile())), quantile.getValue());
        }
        return labels;
    }

    private Labels exponential(ExponentialHistogramDataPoint point) {
        Labels labels = begin(point.getAttributesList(), point.getTimeUnixNano(), point.getFlags());
        if (isStale) {
            sample(labels, Series.STALE_MARKER);
            return labels;
        }
        int scale = point.getScale();
        if (scale < SCHEMA_MIN) {
            throw new Untranslatable("the scale of a histogram is below " + SCHEMA_MIN);
        }
        int schema = Math.min(scale, SCHEMA_MAX);
        int shift = Math.min(scale - schema, Long.SIZE - 1);
        Histogram histogram = new Histogram(
                new Histogram.Shape(schema, Math.max(THRESHOLD, point.getZeroThreshold()), List.of()),
                Fields.unsigned(point.getCount()),
                point.getSum(),
                Fields.unsigned(point.getZeroCount()),
                side(point.getPositive(), shift),
                side(point.getNegative(), shift),
                false);
        series.accept(labels);
        batch.add(timeMillis, histogram);
        return labels;
    }

    /** OTLP numbers a bucket by its lower bound, and Prometheus by its upper one. */
    private static BucketCounts side(ExponentialHistogramDataPoint.Buckets side, int shift) {
        TreeMap<Integer, Double> merged = new TreeMap<>();
        long index = side.getOffset();
        for (long count : buckets(side.getBucketCountsList())) {
            merged.merge((int) (index++ >> shift) + 1, Fields.unsigned(count), Double::sum);
        }
        return BucketCounts.of(merged);
    }

    private static <T> List<T> buckets(List<T> all) {
        if (all.size() > BUCKETS_MAX) {
            throw new Untranslatable("a histogram has more than " + BUCKETS_MAX + " buckets");
        }
        return all;
    }
}

package io.windlass.metrics.ingest.otlp;

import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.promql.BucketCounts;
import io.windlass.metrics.promql.Histogram;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Numbers;
import io.windlass.metrics.promql.Series;
import io.windlass.metrics.tsdb.SampleBatch;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Turns a data point into samples.
 *
 * <pre>
 *   all           3: time in nanoseconds
 *   number        4: f64 | 6: integer
 *   histogram     4: count | 5: sum | 6: counts | 7: bounds
 *   exponential   4: count | 5: sum | 6: scale | 7: zeros | 8: positive | 9: negative
 *                 | 14: threshold
 *   summary       4: count | 5: sum | 6: quantiles
 * </pre>
 */
final class DataPoint {
    private static final int BUCKETS_MAX = 20_000;
    private static final int SCHEMA_MIN = -4;
    private static final int SCHEMA_MAX = 8;
    private static final long NANOS = 1_000_000;

    /** The threshold that Prometheus gives a histogram of OTLP. */
    private static final double THRESHOLD = 1e-128;

    private static final double STALE = Double.longBitsToDouble(Series.STALE);

    private final PointKind kind;
    private final Fields point;
    private final SampleBatch batch;
    private final Consumer<Labels> series;
    private final long timeMillis;
    private final boolean isStale;

    /**
     * Prepares to translate a point.
     *
     * @param series names the series of the next samples of {@code batch}
     */
    DataPoint(PointKind kind, Fields point, SampleBatch batch, Consumer<Labels> series) {
        this.kind = kind;
        this.point = point;
        this.batch = batch;
        this.series = series;
        this.timeMillis = Long.divideUnsigned(point.fixed(3), NANOS);
        this.isStale = (point.varint(kind.flags) & 1) != 0;
    }

    long timeMillis() {
        return timeMillis;
    }

    /** Adds all samples, or throws {@link Untranslatable} before the first. */
    void add(Labels labels) {
        switch (kind) {
            case GAUGE, SUM -> number(labels);
            case HISTOGRAM -> histogram(labels);
            case EXPONENTIAL -> exponential(labels);
            case SUMMARY -> summary(labels);
        }
    }

    private void sample(Labels labels, double value) {
        series.accept(labels);
        batch.add(timeMillis, isStale ? STALE : value);
    }

    private static Labels suffixed(Labels labels, String suffix) {
        return labels.with(Labels.METRIC, labels.metric() + suffix);
    }

    private double count() {
        return Fields.unsigned(point.fixed(4));
    }

    private void number(Labels labels) {
        OptionalLong whole = point.bits(6, Fields.FIXED);
        if (!isStale && whole.isEmpty() && point.bits(4, Fields.FIXED).isEmpty()) {
            throw new Untranslatable("a data point has no value");
        }
        sample(labels, whole.isPresent() ? (double) whole.getAsLong() : point.decimal(4));
    }

    private void histogram(Labels labels) {
        List<Long> counts = buckets(point, 6, Fields.FIXED);
        List<Long> bounds = buckets(point, 7, Fields.FIXED);
        if (!counts.isEmpty() && counts.size() != bounds.size() + 1) {
            throw new Untranslatable("a histogram needs one more bucket count than bounds");
        }
        if (isStale || point.bits(5, Fields.FIXED).isPresent()) {
            sample(suffixed(labels, "_sum"), point.decimal(5));
        }
        sample(suffixed(labels, "_count"), count());
        Labels bucket = suffixed(labels, "_bucket");
        double below = 0;
        for (int i = 0; i < bounds.size() && (isStale || !counts.isEmpty()); i++) {
            below += isStale ? 0 : Fields.unsigned(counts.get(i));
            sample(bucket.with("le", Numbers.plain(Double.longBitsToDouble(bounds.get(i)))), below);
        }
        sample(bucket.with("le", "+Inf"), count());
    }

    private void summary(Labels labels) {
        sample(suffixed(labels, "_sum"), point.decimal(5));
        sample(suffixed(labels, "_count"), count());
        point.each(6, one -> sample(labels.with("quantile", Numbers.plain(one.decimal(1))), one.decimal(2)));
    }

    private void exponential(Labels labels) {
        if (isStale) {
            sample(labels, STALE);
            return;
        }
        int scale = (int) Fields.signed(point.varint(6));
        if (scale < SCHEMA_MIN) {
            throw new Untranslatable("the scale of a histogram is below " + SCHEMA_MIN);
        }
        int schema = Math.min(scale, SCHEMA_MAX);
        int shift = Math.min(scale - schema, Long.SIZE - 1);
        Histogram histogram = new Histogram(
                new Histogram.Shape(schema, Math.max(THRESHOLD, point.decimal(14)), List.of()),
                count(),
                point.decimal(5),
                Fields.unsigned(point.fixed(7)),
                side(point.message(8), shift),
                side(point.message(9), shift),
                false);
        series.accept(labels);
        batch.add(timeMillis, histogram);
    }

    /** OTLP numbers a bucket by its lower bound, and Prometheus by its upper one. */
    private static BucketCounts side(Fields side, int shift) {
        TreeMap<Integer, Double> merged = new TreeMap<>();
        long index = (int) Fields.signed(side.varint(1));
        for (long count : buckets(side, 2, Fields.VARINT)) {
            merged.merge((int) (index++ >> shift) + 1, Fields.unsigned(count), Double::sum);
        }
        return BucketCounts.of(merged);
    }

    private static List<Long> buckets(Fields owner, int field, int type) {
        return owner.numbers(field, type, BUCKETS_MAX)
                .orElseThrow(() -> new Untranslatable("a histogram has more than " + BUCKETS_MAX + " buckets"));
    }
}

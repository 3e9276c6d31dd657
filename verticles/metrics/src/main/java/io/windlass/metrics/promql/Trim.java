package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.BucketCounts;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.HistogramBucket;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Implements {@code </} and {@code >/}: removes the observations of a native histogram beyond a
 * value, and estimates the sum of those that stay.
 */
final class Trim {
    private final Histogram histogram;
    private final double cut;
    private final boolean keepsLower;
    private double count;
    private double sum;
    private boolean isChanged;

    private Trim(Histogram histogram, double cut, boolean keepsLower) {
        this.histogram = histogram;
        this.cut = cut;
        this.keepsLower = keepsLower;
    }

    static Histogram of(Histogram histogram, double cut, boolean keepsLower) {
        return new Trim(histogram, cut, keepsLower).run();
    }

    private Histogram run() {
        List<HistogramBucket> buckets = histogram.buckets();
        SortedMap<Integer, Double> negative = new TreeMap<>();
        SortedMap<Integer, Double> positive = new TreeMap<>();
        int at = 0;
        for (int i = histogram.negative().size() - 1; i >= 0; i--) {
            negative.put(histogram.negative().index(i), keep(buckets.get(at++)));
        }
        double zeros = histogram.zeros() == 0 ? 0 : keep(HistogramFunctions.estimated(histogram, buckets.get(at++)));
        for (int i = 0; i < histogram.positive().size(); i++) {
            positive.put(histogram.positive().index(i), keep(buckets.get(at++)));
        }
        return isChanged
                ? new Histogram(
                        histogram.shape(),
                        count,
                        sum,
                        zeros,
                        BucketCounts.of(positive),
                        BucketCounts.of(negative),
                        histogram.isGauge())
                : histogram;
    }

    /** Adds what stays of a bucket to the totals, and returns its count. */
    private double keep(HistogramBucket bucket) {
        HistogramBucket rest = rest(bucket);
        isChanged |= rest.count() != bucket.count();
        count += rest.count();
        sum += rest.count() == 0 ? 0 : rest.count() * middle(rest);
        return rest.count();
    }

    private HistogramBucket rest(HistogramBucket stored) {
        if (keepsLower ? stored.upper() <= cut : stored.lower() >= cut) {
            return stored;
        }
        HistogramBucket bucket = cut >= 0 ? fromZero(stored) : stored;
        boolean isInside = keepsLower ? bucket.lower() < cut : bucket.upper() > cut;
        double part;
        if (isBounded(bucket)) {
            part = keepsLower ? bucket.partBelow(cut) : 1 - bucket.partBelow(cut);
        } else {
            // Its observations are taken to lie at its infinite end, if it has only one.
            part = (keepsLower ? bucket.upper() <= 0 : Double.isFinite(bucket.lower())) ? 1 : 0;
        }
        return new HistogramBucket(
                bucket.kind(),
                keepsLower ? bucket.lower() : cut,
                keepsLower ? cut : bucket.upper(),
                isInside ? part * bucket.count() : 0);
    }

    private static boolean isBounded(HistogramBucket bucket) {
        return Double.isFinite(bucket.lower()) && Double.isFinite(bucket.upper());
    }

    /** The first of custom buckets starts at 0 if it ends above it. */
    private static HistogramBucket fromZero(HistogramBucket bucket) {
        boolean isFirst = Double.isInfinite(bucket.lower()) && Double.isFinite(bucket.upper());
        return isFirst && bucket.upper() > 0 ? bucket.between(0, bucket.upper()) : bucket;
    }

    private static double middle(HistogramBucket stored) {
        HistogramBucket bucket = fromZero(stored);
        if (isBounded(bucket)) {
            return bucket.middle();
        }
        double bound = Double.isFinite(bucket.lower()) ? bucket.lower() : bucket.upper();
        return Double.isFinite(bound) ? bound : 0;
    }
}

package io.windlass.metrics.promql;

import java.util.ArrayList;
import java.util.List;

/** The {@code histogram_*} functions over native histograms. */
final class HistogramFunctions {

    private final Context context;

    HistogramFunctions(Context context) {
        this.context = context;
    }

    /** Computes a number from a histogram at a step. */
    interface Figure {
        double of(Histogram histogram, int step);
    }

    static Figure named(String function) {
        return switch (function) {
            case "histogram_count" -> (histogram, step) -> histogram.count();
            case "histogram_sum" -> (histogram, step) -> histogram.sum();
            case "histogram_avg" -> (histogram, step) -> histogram.sum() / histogram.count();
            case "histogram_stdvar" -> (histogram, step) -> variance(histogram);
            case "histogram_stddev" -> (histogram, step) -> Math.sqrt(variance(histogram));
            default -> throw new IllegalStateException(function + " is declared but not there");
        };
    }

    /** Applies {@code figure} to the histogram samples, and drops the floats. */
    List<Column> of(List<Column> columns, Figure figure) {
        List<Column> results = new ArrayList<>();
        for (Column column : columns) {
            if (!NativeHistograms.isAny(column.values())) {
                continue;
            }
            double[] values = column.values().clone();
            for (int i = 0; i < values.length; i++) {
                values[i] =
                        NativeHistograms.is(values[i])
                                ? figure.of(context.histograms().get(values[i]), i)
                                : Column.ABSENT;
            }
            results.add(new Column(column.labels(), column.unnamed(), values));
        }
        return context.columns().unnamed(results);
    }

    /** Columns without histograms, for functions of classic ones. */
    static List<Column> classic(List<Column> columns) {
        return columns.stream().filter(column -> !NativeHistograms.isAny(column.values())).toList();
    }

    private static double variance(Histogram histogram) {
        double mean = histogram.sum() / histogram.count();
        double total = 0;
        for (HistogramBucket bucket : histogram.buckets()) {
            double distance = bucket.middle() - mean;
            total += bucket.count() * distance * distance;
        }
        return total / histogram.count();
    }

    static double quantile(Histogram histogram, double share) {
        if (histogram.count() == 0 || Double.isNaN(share)) {
            return Double.NaN;
        }
        if (share < 0 || share > 1) {
            return share < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        double rank = share * histogram.count();
        double below = 0;
        double highest = Double.NaN;
        for (HistogramBucket bucket : estimated(histogram)) {
            if (below + bucket.count() >= rank) {
                return bucket.at((rank - below) / bucket.count());
            }
            below += bucket.count();
            highest = bucket.at(1);
        }
        return highest;
    }

    /** The fraction of all observations between two values. */
    static double fraction(Histogram histogram, double lower, double upper) {
        if (histogram.count() == 0 || Double.isNaN(lower) || Double.isNaN(upper)) {
            return Double.NaN;
        }
        return lower >= upper
                ? 0
                : (below(histogram, upper) - below(histogram, lower)) / histogram.count();
    }

    private static double below(Histogram histogram, double value) {
        double count = 0;
        for (HistogramBucket bucket : estimated(histogram)) {
            count += bucket.count() * bucket.partBelow(value);
        }
        return count;
    }

    /**
     * Buckets with the bounds that their observations are taken to have: nothing lies below 0 if
     * all other buckets are positive, and nothing above if they are negative.
     */
    private static List<HistogramBucket> estimated(Histogram histogram) {
        boolean isPositive = histogram.negative().size() == 0;
        boolean isNegative = histogram.positive().size() == 0;
        return histogram.buckets().stream()
                .map(
                        bucket -> {
                            boolean isAcross = bucket.lower() < 0 && bucket.upper() > 0;
                            if (!isAcross || isPositive == isNegative) {
                                return bucket;
                            }
                            return new HistogramBucket(
                                    bucket.kind(),
                                    isPositive ? 0 : bucket.lower(),
                                    isPositive ? bucket.upper() : 0,
                                    bucket.count());
                        })
                .toList();
    }
}

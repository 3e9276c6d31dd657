package io.windlass.metrics.promql;

import io.windlass.metrics.promql.math.Mean;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.HistogramBucket;
import io.windlass.metrics.promql.syntax.Expression;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/** The {@code histogram_*} functions over native histograms. */
final class HistogramFunctions {

    private static final Set<String> TOTALS = Set.of("histogram_count", "histogram_sum", "histogram_avg");
    private static final Set<String> SUMS = Set.of("sum_over_time", "avg_over_time");

    private HistogramFunctions() {}

    static ToDoubleFunction<Histogram> named(String function) {
        return switch (function) {
            case "histogram_count" -> histogram -> histogram.count();
            case "histogram_sum" -> histogram -> histogram.sum();
            case "histogram_avg" -> histogram -> histogram.sum() / histogram.count();
            case "histogram_stdvar" -> histogram -> variance(histogram);
            case "histogram_stddev" -> histogram -> Math.sqrt(variance(histogram));
            default -> throw new IllegalStateException(function + " is declared but not there");
        };
    }

    /** Whether a call reads the count or the sum of a total of stored histograms. */
    static boolean comparesResets(Expression.Call call) {
        if (!TOTALS.contains(call.function().name())) {
            return false;
        }
        Expression of = call.arguments().get(0);
        if (of instanceof Expression.Aggregation total) {
            return total.of() instanceof Expression.Selector;
        }
        return of instanceof Expression.Call total
                && SUMS.contains(total.function().name())
                && total.arguments().get(0) instanceof Expression.Range;
    }

    /** Applies {@code figure} to the histogram samples, and drops the floats. */
    static List<Column> of(Context context, List<Column> columns, ToDoubleFunction<Histogram> figure) {
        List<Column> natives = columns.stream()
                .filter(column -> NativeHistograms.isAny(column.values()))
                .toList();
        return context.columns()
                .map(
                        natives,
                        number -> Column.ABSENT,
                        mark -> figure.applyAsDouble(context.histograms().get(mark)));
    }

    private static double variance(Histogram histogram) {
        double mean = histogram.sum() / histogram.count();
        Mean total = new Mean();
        for (HistogramBucket bucket : histogram.buckets()) {
            double distance = bucket.middle() - mean;
            total.addToSum(bucket.count() * distance * distance);
        }
        return total.total() / histogram.count();
    }

    /** Whether it has counted observations of NaN, which lie in no bucket. */
    static boolean hasNans(Histogram histogram) {
        return Double.isNaN(histogram.sum()) && counted(histogram) < histogram.count();
    }

    /** The observations that are numbers. */
    private static double counted(Histogram histogram) {
        return Double.isNaN(histogram.sum())
                ? histogram.buckets().stream()
                        .mapToDouble(HistogramBucket::count)
                        .sum()
                : histogram.count();
    }

    /** A quantile; observations of NaN count as the highest. */
    static double quantile(Histogram histogram, double share) {
        if (share < 0 || share > 1) {
            return share < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        if (histogram.count() == 0 || Double.isNaN(share)) {
            return Double.NaN;
        }
        List<HistogramBucket> buckets = histogram.buckets();
        // From the median on it counts downwards, which decides a rank between two buckets.
        boolean isUpwards = share < 0.5 || Double.isNaN(histogram.sum());
        double rank = (isUpwards ? share : 1 - share) * histogram.count();
        double passed = 0;
        double last = 0;
        for (int i = 0; i < buckets.size(); i++) {
            HistogramBucket stored = buckets.get(isUpwards ? i : buckets.size() - 1 - i);
            boolean hasBound = histogram.shape().isCustom() && Double.isFinite(stored.lower());
            HistogramBucket bucket = hasBound ? stored : estimated(histogram, stored);
            passed += bucket.count();
            if (passed >= rank) {
                double beyond = (Math.min(passed, histogram.count()) - rank) / bucket.count();
                return bucket.at(isUpwards ? 1 - beyond : beyond);
            }
            last = bucket.at(1);
        }
        return Double.isNaN(histogram.sum()) ? Double.NaN : last;
    }

    /** The fraction of all observations between two values. */
    static double fraction(Histogram histogram, double lower, double upper) {
        if (histogram.count() == 0 || Double.isNaN(lower) || Double.isNaN(upper)) {
            return Double.NaN;
        }
        return lower >= upper ? 0 : (below(histogram, upper) - below(histogram, lower)) / histogram.count();
    }

    private static double below(Histogram histogram, double value) {
        double count = 0;
        for (HistogramBucket stored : histogram.buckets()) {
            HistogramBucket bucket = estimated(histogram, stored);
            count += bucket.count() * bucket.partBelow(value);
            if (value < bucket.upper() || value <= bucket.lower()) {
                return Math.min(count, counted(histogram));
            }
        }
        return counted(histogram);
    }

    /**
     * A bucket with the bounds that its observations are taken to have: nothing lies below 0 if all
     * other buckets are positive, and nothing above if they are negative.
     */
    static HistogramBucket estimated(Histogram histogram, HistogramBucket bucket) {
        boolean isPositive = histogram.negative().size() == 0;
        boolean isNegative = histogram.positive().size() == 0;
        if (bucket.lower() > 0 || bucket.upper() < 0 || isPositive == isNegative) {
            return bucket;
        }
        return isPositive ? bucket.between(0, bucket.upper()) : bucket.between(bucket.lower(), 0);
    }
}

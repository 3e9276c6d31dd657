package io.windlass.metrics.promql;

import io.windlass.metrics.promql.math.Quantiles;
import io.windlass.metrics.promql.series.Grid;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.HistogramBucket;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.syntax.Expression;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Implements {@code histogram_quantile} and {@code histogram_fraction}, which take native
 * histograms and classic ones: series with a label {@code le}.
 */
final class Buckets {
    private static final String UPPER = "le";
    private static final String FIXED = "input to histogram_quantile needed to be fixed for monotonicity (see https://"
            + "prometheus.io/docs/prometheus/latest/querying/functions/"
            + "#histogram_quantile)";

    /** The relative difference between two bucket counts that is taken as a rounding error. */
    private static final double ROUNDING = 1e-12;

    private record Bucket(double upper, Column column) {}

    /** The series with the same labels but for {@code le}. */
    private static final class Group {
        final List<Bucket> buckets = new ArrayList<>();
        Optional<Column> whole = Optional.empty();
    }

    /** The ascending bounds and the cumulative counts of a classic histogram at one step. */
    private static final class Classic {
        final double[] uppers;
        final double[] counts;
        int size;

        Classic(int capacity) {
            this.uppers = new double[capacity];
            this.counts = new double[capacity];
        }

        void read(List<Bucket> buckets, int step) {
            size = 0;
            for (Bucket bucket : buckets) {
                double count = bucket.column().values()[step];
                if (!isFloat(count)) {
                    continue;
                }
                if (size > 0 && uppers[size - 1] == bucket.upper()) {
                    counts[size - 1] += count;
                } else {
                    uppers[size] = bucket.upper();
                    counts[size++] = count;
                }
            }
        }
    }

    /** What had to be raised in the classic histograms of one metric. */
    private static final class Repairs {
        double leastUpper = Double.POSITIVE_INFINITY;
        double mostUpper = Double.NEGATIVE_INFINITY;
        double difference;
        long firstMillis = Long.MAX_VALUE;
        long lastMillis = Long.MIN_VALUE;
        long samples;

        String text() {
            return ", from buckets %s to %s, with a max diff of %s, over %s samples from %s to %s"
                    .formatted(
                            Numbers.general(leastUpper),
                            Numbers.general(mostUpper),
                            Numbers.general(difference, 2),
                            samples,
                            Instant.ofEpochSecond(firstMillis / 1_000),
                            Instant.ofEpochSecond(lastMillis / 1_000));
        }
    }

    /** A function of a histogram of a metric at one step. */
    private interface Answer<T> {
        double of(T histogram, String metric, int step);
    }

    private final Context context;
    private final Remarks remarks;
    private final Grid grid;
    private final int parameterStart;
    private final int vectorStart;
    private final Map<String, Repairs> repairs = new HashMap<>();

    Buckets(Context context, Grid grid, List<Expression> arguments) {
        this.context = context;
        this.remarks = context.remarks();
        this.grid = grid;
        this.parameterStart = arguments.get(0).start();
        this.vectorStart = arguments.get(arguments.size() - 1).start();
    }

    List<Column> quantile(double[] shares, List<Column> columns) {
        remarks.checkQuantiles(shares, parameterStart);
        return each(
                columns,
                (classic, metric, step) -> {
                    if (Quantiles.isShare(shares[step])) {
                        raise(classic, metric, step);
                    }
                    return quantile(shares[step], classic.uppers, classic.counts, classic.size);
                },
                (histogram, metric, step) -> {
                    double value = HistogramFunctions.quantile(histogram, shares[step]);
                    if (Quantiles.isShare(shares[step]) && HistogramFunctions.hasNans(histogram)) {
                        String result = Double.isNaN(value) ? "NaN" : "skewed higher";
                        informOfNans("quantile", "result is " + result, metric);
                    }
                    return value;
                });
    }

    List<Column> fraction(double[] lower, double[] upper, List<Column> columns) {
        return each(
                columns,
                (classic, metric, step) -> fraction(lower[step], upper[step], classic),
                (histogram, metric, step) -> {
                    if (lower[step] < upper[step] && HistogramFunctions.hasNans(histogram)) {
                        informOfNans("fraction", "which are excluded from all fractions", metric);
                    }
                    return HistogramFunctions.fraction(histogram, lower[step], upper[step]);
                });
    }

    private void informOfNans(String function, String consequence, String metric) {
        remarks.inform(
                "input to histogram_" + function + " has NaN observations, " + consequence + Remarks.naming(metric),
                parameterStart);
    }

    private static boolean isFloat(double value) {
        return Column.isPresent(value) && !NativeHistograms.is(value);
    }

    private Map<Labels, Group> groups(List<Column> columns) {
        Map<Labels, Group> groups = new LinkedHashMap<>();
        for (Column column : columns) {
            Labels labels = column.labels();
            if (NativeHistograms.isAny(column.values())) {
                groups.computeIfAbsent(labels, first -> new Group()).whole = Optional.of(column);
            }
            double upper = Numbers.parse(labels.get(UPPER));
            if (!Double.isNaN(upper)) {
                groups.computeIfAbsent(labels.keep(name -> !name.equals(UPPER)), first -> new Group())
                        .buckets
                        .add(new Bucket(upper, column));
            } else if (Arrays.stream(column.values()).anyMatch(Buckets::isFloat)) {
                remarks.warn(
                        "bucket label \"le\" is missing or has a malformed value of "
                                + Labels.quoted(labels.get(UPPER))
                                + Remarks.naming(labels.metric()),
                        vectorStart);
            }
        }
        return groups;
    }

    private List<Column> each(List<Column> columns, Answer<Classic> ofClassic, Answer<Histogram> ofNative) {
        List<Column> results = new ArrayList<>();
        groups(columns).forEach((labels, group) -> {
            context.budget().checkTime();
            results.add(new Column(labels, answers(labels.metric(), group, ofClassic, ofNative)));
        });
        results.removeIf(Column::isEmpty);
        return context.columns().unnamed(results);
    }

    private double[] answers(String metric, Group group, Answer<Classic> ofClassic, Answer<Histogram> ofNative) {
        group.buckets.sort(Comparator.comparingDouble(Bucket::upper));
        double[] results = Column.absent(grid.count());
        Classic classic = new Classic(group.buckets.size());
        for (int step = 0; step < results.length; step++) {
            classic.read(group.buckets, step);
            double mark = group.whole.isPresent() ? group.whole.get().values()[step] : Column.ABSENT;
            if (NativeHistograms.is(mark) && classic.size > 0) {
                remarks.warn(
                        "vector contains a mix of classic and native histograms" + Remarks.naming(metric), vectorStart);
            } else if (NativeHistograms.is(mark)) {
                results[step] = ofNative.of(context.histograms().get(mark), metric, step);
            } else if (classic.size > 0) {
                results[step] = ofClassic.of(classic, metric, step);
            }
        }
        return results;
    }

    /**
     * Lifts counts that lie below that of a smaller bucket, which happens while buckets are
     * written, and levels those that differ by a rounding error.
     */
    private void raise(Classic classic, String metric, int step) {
        if (!isWhole(classic.uppers, classic.size)) {
            return;
        }
        double[] counts = classic.counts;
        boolean isRaised = false;
        for (int i = 1; i < classic.size; i++) {
            double fall = counts[i - 1] - counts[i];
            if (Math.abs(fall) < ROUNDING * (Math.abs(counts[i - 1]) + Math.abs(counts[i]))) {
                counts[i] = counts[i - 1];
            } else if (fall > 0) {
                counts[i] = counts[i - 1];
                isRaised = true;
                Repairs all = repairs(metric);
                all.leastUpper = Math.min(all.leastUpper, classic.uppers[i]);
                all.mostUpper = Math.max(all.mostUpper, classic.uppers[i]);
                all.difference = Math.max(all.difference, fall);
            }
        }
        if (isRaised) {
            Repairs all = repairs(metric);
            all.firstMillis = Math.min(all.firstMillis, grid.time(step));
            all.lastMillis = Math.max(all.lastMillis, grid.time(step));
            all.samples++;
        }
    }

    private Repairs repairs(String metric) {
        return repairs.computeIfAbsent(metric, first -> {
            Repairs all = new Repairs();
            remarks.inform(FIXED + Remarks.naming(metric), all::text, vectorStart);
            return all;
        });
    }

    private static boolean isWhole(double[] uppers, int size) {
        return uppers[size - 1] == Double.POSITIVE_INFINITY;
    }

    private static double quantile(double share, double[] uppers, double[] counts, int size) {
        if (share < 0 || share > 1) {
            return share < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        double total = counts[size - 1];
        if (Double.isNaN(share) || size < 2 || !isWhole(uppers, size) || total == 0) {
            return Double.NaN;
        }
        double rank = share * total;
        int at = 0;
        while (at < size - 1 && counts[at] < rank) {
            at++;
        }
        if (at == size - 1) {
            return uppers[size - 2];
        }
        if (at == 0 && uppers[0] <= 0) {
            return uppers[0];
        }
        double start = at == 0 ? 0 : uppers[at - 1];
        double below = at == 0 ? 0 : counts[at - 1];
        return start + (uppers[at] - start) * ((rank - below) / (counts[at] - below));
    }

    private static double fraction(double lower, double upper, Classic classic) {
        double total = classic.counts[classic.size - 1];
        if (!isWhole(classic.uppers, classic.size) || total == 0 || Double.isNaN(lower) || Double.isNaN(upper)) {
            return Double.NaN;
        }
        if (lower >= upper) {
            return 0;
        }
        return (Math.min(total, rank(upper, classic)) - Math.min(total, rank(lower, classic))) / total;
    }

    /** The number of observations up to a value, if each bucket is filled evenly. */
    private static double rank(double value, Classic classic) {
        double[] uppers = classic.uppers;
        int at = 0;
        while (at < classic.size - 1 && uppers[at] < value) {
            at++;
        }
        double below = at == 0 ? 0 : classic.counts[at - 1];
        double start = at > 0 ? uppers[at - 1] : uppers[0] > 0 ? 0 : Double.NEGATIVE_INFINITY;
        double count = classic.counts[at] - below;
        return below
                + count * new HistogramBucket(HistogramBucket.Kind.CUSTOM, start, uppers[at], count).partBelow(value);
    }
}

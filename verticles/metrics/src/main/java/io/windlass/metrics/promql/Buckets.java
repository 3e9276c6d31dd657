package io.windlass.metrics.promql;

import io.windlass.metrics.promql.math.Quantiles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Quantiles and fractions from the buckets of classic histograms: series with a label {@code le}.
 */
final class Buckets {

    private static final String UPPER = "le";

    /** The relative difference between two bucket counts that is taken as a rounding error. */
    private static final double ROUNDING = 1e-12;

    private record Bucket(double upper, Column column) {}

    /** A function of the buckets at one step. */
    private interface Answer {
        double of(double[] uppers, double[] counts, int size, int step);
    }

    private final Remarks remarks;
    private final int position;

    Buckets(Remarks remarks, int position) {
        this.remarks = remarks;
        this.position = position;
    }

    List<Column> quantile(double[] shares, List<Column> columns) {
        for (double share : shares) {
            if (!Quantiles.isShare(share)) {
                remarks.warn(
                        "quantile value should be between 0 and 1, got " + Numbers.plain(share),
                        position);
                break;
            }
        }
        return each(
                columns,
                (uppers, counts, size, step) -> quantile(shares[step], uppers, counts, size));
    }

    List<Column> fraction(double[] lower, double[] upper, List<Column> columns) {
        return each(
                columns,
                (uppers, counts, size, step) ->
                        fraction(lower[step], upper[step], uppers, counts, size));
    }

    private List<Column> each(List<Column> columns, Answer answer) {
        Map<Labels, List<Bucket>> histograms = new LinkedHashMap<>();
        for (Column column : columns) {
            double upper = Numbers.parse(column.labels().get(UPPER));
            if (Double.isNaN(upper)) {
                String message = "bucket label \"le\" is missing or has a malformed value of %s";
                String value = Labels.quoted(column.labels().get(UPPER));
                remarks.warn(message.formatted(value), position);
                continue;
            }
            Labels labels = column.labels().keep(n -> !n.equals(UPPER) && !n.equals(Labels.METRIC));
            histograms
                    .computeIfAbsent(labels, first -> new ArrayList<>())
                    .add(new Bucket(upper, column));
        }
        List<Column> results = new ArrayList<>();
        histograms.forEach(
                (labels, buckets) -> results.add(new Column(labels, answers(buckets, answer))));
        return results;
    }

    private double[] answers(List<Bucket> buckets, Answer answer) {
        buckets.sort(Comparator.comparingDouble(Bucket::upper));
        int steps = buckets.get(0).column().values().length;
        double[] results = new double[steps];
        double[] uppers = new double[buckets.size()];
        double[] counts = new double[buckets.size()];
        for (int step = 0; step < steps; step++) {
            int size = 0;
            for (Bucket bucket : buckets) {
                if (!bucket.column().has(step)) {
                    continue;
                }
                double count = bucket.column().values()[step];
                if (size > 0 && uppers[size - 1] == bucket.upper()) {
                    counts[size - 1] += count;
                } else {
                    uppers[size] = bucket.upper();
                    counts[size++] = count;
                }
            }
            boolean whole = size > 1 && uppers[size - 1] == Double.POSITIVE_INFINITY;
            if (whole) {
                raise(counts, size);
            }
            results[step] =
                    whole
                            ? answer.of(uppers, counts, size, step)
                            : size == 0 ? Column.ABSENT : Double.NaN;
        }
        return results;
    }

    /**
     * Lifts counts that lie below that of a smaller bucket, which happens while buckets are
     * written.
     */
    private void raise(double[] counts, int size) {
        boolean raised = false;
        for (int i = 1; i < size; i++) {
            if (counts[i] < counts[i - 1]) {
                raised |= counts[i - 1] - counts[i] > ROUNDING * counts[i - 1];
                counts[i] = counts[i - 1];
            }
        }
        if (raised) {
            remarks.inform(
                    "input to histogram_quantile needed to be fixed for monotonicity", position);
        }
    }

    private static double quantile(double share, double[] uppers, double[] counts, int size) {
        if (Double.isNaN(share)) {
            return Double.NaN;
        }
        if (share < 0 || share > 1) {
            return share < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        double total = counts[size - 1];
        if (total == 0) {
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

    private static double fraction(
            double lower, double upper, double[] uppers, double[] counts, int size) {
        double total = counts[size - 1];
        if (total == 0 || Double.isNaN(lower) || Double.isNaN(upper)) {
            return Double.NaN;
        }
        if (lower >= upper) {
            return 0;
        }
        return (rank(upper, uppers, counts, size) - rank(lower, uppers, counts, size)) / total;
    }

    /** The number of observations up to a value, if each bucket is filled evenly. */
    private static double rank(double value, double[] uppers, double[] counts, int size) {
        int at = 0;
        while (at < size - 1 && uppers[at] < value) {
            at++;
        }
        double below = at == 0 ? 0 : counts[at - 1];
        if (uppers[at] == Double.POSITIVE_INFINITY) {
            return value == Double.POSITIVE_INFINITY ? counts[at] : below;
        }
        double start = at == 0 ? Math.min(0, uppers[0]) : uppers[at - 1];
        if (value <= start) {
            return below;
        }
        return below + (counts[at] - below) * ((value - start) / (uppers[at] - start));
    }
}

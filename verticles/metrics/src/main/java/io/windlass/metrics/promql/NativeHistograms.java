package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.InfixOperator;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The native histograms that a query works with. A sample refers to one by a NaN mark, see {@link
 * Series#mark}, so code that only moves samples need not know about histograms.
 */
final class NativeHistograms {

    private static final String SCHEMAS =
            "vector contains a mix of histograms with exponential and custom buckets schemas";
    private static final int RESET = 1;
    private static final int CONTINUED = 2;
    private static final String LAYOUT = "incompatible bucket layout encountered for binary operator ";

    private final SampleBudget budget;
    private final Remarks remarks;
    private final List<Histogram> all = new ArrayList<>();

    /** The places of stored samples that follow a counter reset; see {@link #findingResets}. */
    private final BitSet resets = new BitSet();

    private boolean findsResets;

    NativeHistograms(SampleBudget budget, Remarks remarks) {
        this.budget = budget;
        this.remarks = remarks;
    }

    static boolean is(double value) {
        return Series.isMark(value);
    }

    static boolean isAny(double[] values) {
        for (double value : values) {
            if (is(value)) {
                return true;
            }
        }
        return false;
    }

    /** The values without histograms. */
    static double[] left(double[] values) {
        if (!isAny(values)) {
            return values;
        }
        double[] left = values.clone();
        for (int i = 0; i < left.length; i++) {
            left[i] = is(left[i]) ? Column.ABSENT : left[i];
        }
        return left;
    }

    /** Stores a histogram and returns its mark. */
    double add(Histogram histogram) {
        budget.takeBytes(histogram.bytes());
        all.add(histogram);
        return Series.mark(all.size() - 1);
    }

    /** The number of stored histograms. */
    int count() {
        return all.size();
    }

    /**
     * Drops the histograms from {@code first} on that {@code values} lack, and renews its marks.
     */
    void keepOnly(int first, double[] values) {
        if (all.size() == first) {
            return;
        }
        List<Histogram> newest = all.subList(first, all.size());
        List<Histogram> dropped = List.copyOf(newest);
        newest.clear();
        BitSet droppedResets = resets.get(first, first + dropped.size());
        resets.clear(first, first + dropped.size());
        dropped.forEach(histogram -> budget.releaseBytes(histogram.bytes()));
        for (int i = 0; i < values.length; i++) {
            int place = is(values[i]) ? Series.place(values[i]) - first : -1;
            if (place >= 0 && place < dropped.size()) {
                values[i] = add(dropped.get(place));
                resets.set(all.size() - 1, droppedResets.get(place));
            }
        }
    }

    Histogram get(double mark) {
        int place = Series.place(mark);
        return place < all.size() ? all.get(place) : Histogram.EMPTY;
    }

    /** Imports the histograms of a stored series, and replaces its marks. */
    Series taken(Series series) {
        if (!series.hasHistograms()) {
            return series;
        }
        double[] values = series.values().clone();
        for (int i = 0; i < values.length; i++) {
            values[i] = series.histogram(i).map(this::add).orElse(values[i]);
            if (findsResets && i > 0 && is(values[i - 1]) && is(values[i])) {
                Histogram one = get(values[i]);
                resets.set(all.size() - 1, !one.isGauge() && one.isResetAfter(get(values[i - 1])));
            }
        }
        return series.with(values, List.of());
    }

    /**
     * Evaluates a sum of stored histograms whose resets are to be compared. Prometheus does so for
     * {@code histogram_count}, {@code histogram_sum} and {@code histogram_avg}.
     */
    <T> T findingResets(Supplier<T> sum) {
        findsResets = true;
        T result = sum.get();
        findsResets = false;
        return result;
    }

    /**
     * Warns if a sum has counters that were just reset and others that were not.
     *
     * @param seen what this returned for the summand before {@code mark}; 0 for the first
     */
    int compareResets(int seen, double mark, int position) {
        int own = get(mark).isGauge() ? 0 : resets.get(Series.place(mark)) ? RESET : CONTINUED;
        if ((seen | own) == (RESET | CONTINUED)) {
            remarks.warn("conflicting counter resets during histogram aggregation", position);
        }
        return seen | own;
    }

    /** Attaches the histograms to a result series. */
    Series told(Series series) {
        return isAny(series.values()) ? series.with(series.values(), all) : series;
    }

    double negated(double mark) {
        return add(get(mark).times(-1));
    }

    /**
     * Applies an operator to operands of which at least one is a histogram, or a trim to any.
     *
     * @return {@link Column#ABSENT} with a remark if the operands are incompatible
     */
    double apply(Expression.Binary operation, double left, double right) {
        InfixOperator operator = operation.operator();
        if (is(left) && is(right)) {
            if (operator == InfixOperator.EQUAL || operator == InfixOperator.NOT_EQUAL) {
                boolean isSame = get(left).isSame(get(right));
                boolean holds = isSame == (operator == InfixOperator.EQUAL);
                return operation.bool() ? (holds ? 1 : 0) : holds ? left : Column.ABSENT;
            }
            if (operator == InfixOperator.ADD || operator == InfixOperator.SUBTRACT) {
                boolean isSum = operator == InfixOperator.ADD;
                String doing = isSum ? "addition" : "subtraction";
                Optional<Histogram> sum = reconciled(get(left), get(right), isSum ? 1 : -1, doing, operation.start());
                if (sum.isEmpty()) {
                    remarks.warn(LAYOUT + operator.sign(), operation.start());
                }
                return sum.map(this::add).orElse(Column.ABSENT);
            }
        } else if (operator == InfixOperator.MULTIPLY) {
            return add(is(left) ? get(left).times(right) : get(right).times(left));
        } else if (operator == InfixOperator.DIVIDE && is(left)) {
            return add(get(left).dividedBy(right));
        } else if (operator.isTrim() && is(left)) {
            return add(Trim.of(get(left), right, operator == InfixOperator.TRIM_UPPER));
        }
        String message = "incompatible sample types encountered for binary operator %s: %s %s %s";
        remarks.inform(
                message.formatted(Labels.quoted(operator.sign()), type(left), operator.sign(), type(right)),
                operation.start());
        return Column.ABSENT;
    }

    private static String type(double value) {
        return is(value) ? "histogram" : "float";
    }

    /**
     * Returns {@code first + factor * second}.
     *
     * @param doing the name of the operation, for remarks
     * @param metric the metric name, for remarks; empty if unknown
     */
    Optional<Histogram> sum(
            Histogram first, Histogram second, double factor, String doing, String metric, int position) {
        Optional<Histogram> sum = reconciled(first, second, factor, doing, position);
        if (sum.isEmpty()) {
            remarks.warn(SCHEMAS + " for metric name " + Labels.quoted(metric), position);
        }
        return sum;
    }

    private Optional<Histogram> reconciled(
            Histogram first, Histogram second, double factor, String doing, int position) {
        Optional<Histogram> sum = first.plus(second, factor);
        if (sum.isPresent() && !first.shape().bounds().equals(second.shape().bounds())) {
            remarks.inform("mismatched custom buckets were reconciled during " + doing, position);
        }
        return sum;
    }

    void mixed(Expression.Aggregation aggregation) {
        remarks.warn(
                "encountered a mix of histograms and floats for aggregation",
                aggregation.of().start());
    }

    /** Sums histograms; empty, with a warning, if their buckets are incompatible. */
    Optional<HistogramSum> total(double[] marks, String metric, int position) {
        Optional<HistogramSum> total = Optional.of(HistogramSum.before(get(marks[0])));
        int seen = 0;
        for (int i = 0; i < marks.length && total.isPresent(); i++) {
            seen = compareResets(seen, marks[i], position);
            total = plus(total.get(), marks[i], metric, position);
        }
        return total;
    }

    Optional<HistogramSum> plus(HistogramSum total, double mark, String metric, int position) {
        return total.plus(get(mark), (one, other) -> sum(one, other, 1, "aggregation", metric, position));
    }

    void ignored(Expression.Aggregation aggregation) {
        remarks.inform(
                "ignored histogram in " + aggregation.aggregator().word() + " aggregation",
                aggregation.aggregator().ranks()
                        ? aggregation.start()
                        : aggregation.of().start());
    }
}

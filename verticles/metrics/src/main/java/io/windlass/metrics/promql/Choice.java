package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Aggregator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Implements {@code topk}, {@code bottomk}, {@code limitk} and {@code limit_ratio}. */
final class Choice {

    private final Aggregator aggregator;
    private final double[] parameters;

    /**
     * Creates the selection for one aggregation.
     *
     * @param parameters the number or ratio of series to choose at each step
     */
    Choice(Aggregator aggregator, double[] parameters) {
        this.aggregator = aggregator;
        this.parameters = parameters;
        boolean ratio = aggregator == Aggregator.LIMIT_RATIO;
        for (double parameter : parameters) {
            if (Double.isNaN(parameter)) {
                throw QueryException.execution((ratio ? "Ratio" : "Parameter") + " value is NaN");
            }
        }
    }

    /** Keeps the chosen values of a group. An instant query gets its columns in ranked order. */
    List<Column> of(List<Column> group) {
        int steps = parameters.length;
        List<double[]> chosen = new ArrayList<>();
        group.forEach(column -> chosen.add(Column.absent(steps)));
        List<Integer> order = List.of();
        for (int step = 0; step < steps; step++) {
            order = chosen(group, step);
            for (int index : order) {
                chosen.get(index)[step] = group.get(index).values()[step];
            }
        }
        List<Column> results = new ArrayList<>();
        if (steps == 1) {
            order.forEach(index -> results.add(group.get(index)));
            return results;
        }
        for (int i = 0; i < group.size(); i++) {
            Column column = group.get(i);
            Column result = column.with(chosen.get(i));
            if (!result.isEmpty()) {
                results.add(result);
            }
        }
        return results;
    }

    private List<Integer> chosen(List<Column> group, int step) {
        List<Integer> present = new ArrayList<>();
        for (int i = 0; i < group.size(); i++) {
            if (group.get(i).has(step)) {
                present.add(i);
            }
        }
        double parameter = parameters[step];
        if (aggregator == Aggregator.LIMIT_RATIO) {
            present.removeIf(index -> !isInShare(group.get(index).labels(), parameter));
            return present;
        }
        int limit = (int) Math.max(0, Math.min(present.size(), parameter));
        if (aggregator != Aggregator.LIMITK) {
            present.sort(byValue(group, step));
        }
        return present.subList(0, limit);
    }

    private Comparator<Integer> byValue(List<Column> group, int step) {
        Comparator<Double> order = order(aggregator == Aggregator.TOPK);
        return (one, other) ->
                order.compare(group.get(one).values()[step], group.get(other).values()[step]);
    }

    /** The order of values with NaN at the end. */
    static Comparator<Double> order(boolean descending) {
        Comparator<Double> numbers = Comparator.naturalOrder();
        return Comparator.<Double, Boolean>comparing(value -> value.isNaN())
                .thenComparing(descending ? numbers.reversed() : numbers);
    }

    /** Whether {@code limit_ratio} keeps these labels; a negative ratio selects the complement. */
    private static boolean isInShare(Labels labels, double share) {
        int mixed = labels.hashCode() * 0x9E3779B9;
        double place = (mixed >>> 1) / (double) Integer.MAX_VALUE;
        return share >= 0 ? place < share : place >= 1 + share;
    }
}

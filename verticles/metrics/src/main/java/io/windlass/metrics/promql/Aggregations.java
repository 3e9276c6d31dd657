package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.math.Quantiles;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.syntax.Escapes;
import io.windlass.metrics.promql.syntax.Expression;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Groups columns by labels and makes one column, or a choice of them, out of each group. */
final class Aggregations {

    private final Expression.Aggregation aggregation;
    private final Context context;
    private final Predicate<String> kept;

    Aggregations(Expression.Aggregation aggregation, Context context) {
        this.aggregation = aggregation;
        this.context = context;
        List<String> labels = aggregation.labels();
        this.kept = aggregation.without()
                ? name -> !labels.contains(name) && !name.equals(Labels.METRIC)
                : labels::contains;
    }

    /** The labels of the group that a column belongs to. */
    Labels group(Column column) {
        return column.labels().keep(kept);
    }

    private Map<Labels, List<Column>> groups(List<Column> columns) {
        Map<Labels, List<Column>> groups = new LinkedHashMap<>();
        for (Column column : columns) {
            groups.computeIfAbsent(group(column), first -> new ArrayList<>()).add(column);
        }
        return groups;
    }

    /** The quantile of each group; {@code parameters} has its rank at each step. */
    List<Column> quantile(List<Column> columns, double[] parameters) {
        warnOfShares(parameters);
        List<Column> results = new ArrayList<>();
        groups(columns).forEach((labels, group) -> {
            context.budget().checkTime();
            boolean unnamed = group.stream().anyMatch(Column::unnamed);
            results.add(new Column(
                    labels,
                    unnamed,
                    quantiles(group.stream().map(this::comparable).toList(), parameters)));
        });
        return results;
    }

    /** Prometheus names the extremes of a parameter that changes from step to step. */
    private void warnOfShares(double[] shares) {
        double least = Arrays.stream(shares).min().orElseThrow();
        double most = Arrays.stream(shares).max().orElseThrow();
        context.remarks()
                .checkQuantiles(
                        new double[] {Math.max(most, 1), Math.min(least, 0)},
                        aggregation.parameter().orElseThrow().start());
    }

    private static double[] quantiles(List<Column> group, double[] parameters) {
        double[] results = new double[parameters.length];
        double[] present = new double[group.size()];
        for (int step = 0; step < results.length; step++) {
            int count = 0;
            for (Column column : group) {
                if (column.has(step)) {
                    present[count++] = column.values()[step];
                }
            }
            results[step] = count == 0 ? Column.ABSENT : Quantiles.of(parameters[step], present, count);
        }
        return results;
    }

    /** Drops the histogram samples of a column: they cannot be compared with floats. */
    private Column comparable(Column column) {
        if (!NativeHistograms.isAny(column.values())) {
            return column;
        }
        context.histograms().ignored(aggregation);
        return column.with(NativeHistograms.left(column.values()));
    }

    /** The columns with only those values that are chosen at their step. */
    List<Column> choose(List<Column> columns, double[] parameters) {
        Choice choice = new Choice(aggregation.aggregator(), parameters);
        List<Column> results = new ArrayList<>();
        for (List<Column> group : groups(columns).values()) {
            context.budget().checkTime();
            boolean compares = aggregation.aggregator().ranks();
            results.addAll(
                    choice.of(compares ? group.stream().map(this::comparable).toList() : group));
        }
        return results;
    }

    /** Implements {@code count_values}: counts the series that have each value. */
    List<Column> countValues(List<Column> columns, String label) {
        if (!Escapes.isName(label)) {
            throw QueryException.execution("invalid label name " + Escapes.quoted(label));
        }
        Map<Labels, double[]> counts = new LinkedHashMap<>();
        groups(columns).forEach((labels, group) -> {
            for (Column column : group) {
                count(column, labels.keep(n -> !n.equals(label)), label, counts);
            }
        });
        List<Column> results = new ArrayList<>();
        counts.forEach((labels, values) -> results.add(new Column(labels, values)));
        return results;
    }

    private String text(double value) {
        return NativeHistograms.is(value) ? context.histograms().get(value).toString() : Numbers.plain(value);
    }

    private void count(Column column, Labels labels, String label, Map<Labels, double[]> counts) {
        double[] values = column.values();
        for (int step = 0; step < values.length; step++) {
            if (!column.has(step)) {
                continue;
            }
            Labels counted = labels.with(label, text(values[step]));
            double[] totals = counts.get(counted);
            if (totals == null) {
                context.budget().takeColumn(counted, values.length);
                totals = Column.absent(values.length);
                counts.put(counted, totals);
            }
            totals[step] = Column.isPresent(totals[step]) ? totals[step] + 1 : 1;
        }
    }
}

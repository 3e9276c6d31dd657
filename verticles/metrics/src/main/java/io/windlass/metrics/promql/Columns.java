package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

/** Column transformations that operators and functions share. */
final class Columns {

    private static final String SAME_LABELS = "vector cannot contain metrics with the same labelset";

    /** Whether names of metrics stay until the end of the query, for label functions to read. */
    private final boolean keepsNames;

    Columns(boolean keepsNames) {
        this.keepsNames = keepsNames;
    }

    /** Gives each result the labels of its input column, without the metric name. */
    List<Column> unnamed(List<Column> columns) {
        if (keepsNames) {
            return columns.stream()
                    .map(c -> new Column(c.labels(), true, c.values()))
                    .toList();
        }
        return dropNames(columns);
    }

    List<Column> map(List<Column> columns, DoubleUnaryOperator change) {
        return map(columns, change, histogram -> Column.ABSENT);
    }

    List<Column> map(List<Column> columns, DoubleUnaryOperator change, DoubleUnaryOperator ofHistograms) {
        List<Column> results = new ArrayList<>(columns.size());
        for (Column column : columns) {
            double[] values = column.values().clone();
            for (int i = 0; i < values.length; i++) {
                if (NativeHistograms.is(values[i])) {
                    values[i] = ofHistograms.applyAsDouble(values[i]);
                } else if (Column.isPresent(values[i])) {
                    values[i] = change.applyAsDouble(values[i]);
                }
            }
            results.add(column.with(values));
        }
        return unnamed(results);
    }

    static List<Column> dropNames(List<Column> columns) {
        return merge(columns.stream()
                .map(c -> new Column(c.labels().withoutMetric(), c.values()))
                .toList());
    }

    /** Drops the names that were to stay until the end of the query. */
    static List<Column> finish(List<Column> columns) {
        return merge(columns.stream()
                .map(c -> c.unnamed() ? new Column(c.labels().withoutMetric(), c.values()) : c)
                .toList());
    }

    static List<Column> merge(List<Column> columns) {
        return merge(columns, SAME_LABELS);
    }

    /** Joins columns with the same labels. Fails if two of them have a value at one step. */
    static List<Column> merge(List<Column> columns, String refusal) {
        if (columns.size() < 2) {
            return columns;
        }
        Map<Labels, Column> merged = new LinkedHashMap<>(columns.size() * 2);
        for (Column column : columns) {
            Column first = merged.putIfAbsent(column.labels(), column);
            if (first != null) {
                merged.put(column.labels(), join(first, column, refusal));
            }
        }
        return merged.size() == columns.size() ? columns : List.copyOf(merged.values());
    }

    private static Column join(Column first, Column second, String refusal) {
        double[] values = first.values().clone();
        for (int i = 0; i < values.length; i++) {
            if (second.has(i)) {
                if (first.has(i)) {
                    throw QueryException.execution(refusal);
                }
                values[i] = second.values()[i];
            }
        }
        return new Column(first.labels(), first.unnamed() || second.unnamed(), values);
    }
}

package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.InfixOperator;
import io.windlass.metrics.promql.syntax.Matching;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Implements {@code and}, {@code or} and {@code unless}. */
final class SetOperation {

    private final InfixOperator operator;
    private final Matching matching;

    SetOperation(InfixOperator operator, Matching matching) {
        this.operator = operator;
        this.matching = matching;
    }

    List<Column> of(List<Column> left, List<Column> right, int steps) {
        if (operator != InfixOperator.OR) {
            return filter(left, present(right, steps), operator == InfixOperator.AND);
        }
        List<Column> results = new ArrayList<>(left);
        results.addAll(filter(right, present(left, steps), false));
        return Columns.merge(results);
    }

    /** The steps at which columns with the same matching labels have a value. */
    private Map<Labels, boolean[]> present(List<Column> columns, int steps) {
        Map<Labels, boolean[]> groups = new HashMap<>();
        for (Column column : columns) {
            Labels labels = column.labels().keep(matching.decisive());
            boolean[] present = groups.computeIfAbsent(labels, first -> new boolean[steps]);
            for (int i = 0; i < steps; i++) {
                present[i] |= column.has(i);
            }
        }
        return groups;
    }

    private List<Column> filter(List<Column> columns, Map<Labels, boolean[]> present, boolean wanted) {
        List<Column> results = new ArrayList<>();
        for (Column column : columns) {
            boolean[] counterpart = present.get(column.labels().keep(matching.decisive()));
            if (counterpart == null) {
                if (!wanted) {
                    results.add(column);
                }
                continue;
            }
            double[] values = column.values().clone();
            for (int i = 0; i < values.length; i++) {
                values[i] = counterpart[i] == wanted ? values[i] : Column.ABSENT;
            }
            Column result = column.with(values);
            if (!result.isEmpty()) {
                results.add(result);
            }
        }
        return results;
    }
}

package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.InfixOperator;
import io.windlass.metrics.promql.syntax.Matching;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Applies an operator to the samples of two vectors that have the same labels. */
final class VectorMatch {

    private static final String EXPLICIT =
            "multiple matches for labels: many-to-one matching must be explicit" + " (group_left/group_right)";
    private static final String UNIQUE = "multiple matches for labels: grouping labels must ensure unique matches";

    private final Expression.Binary operation;
    private final Matching matching;
    private final boolean swapped;
    private final Context context;

    /** Columns with the same matching labels. */
    private static final class Group {
        final List<Column> many = new ArrayList<>();
        final List<Column> one = new ArrayList<>();
    }

    VectorMatch(Expression.Binary operation, Context context) {
        this.operation = operation;
        this.matching = operation.matching();
        this.swapped = matching.many() == Matching.Side.RIGHT;
        this.context = context;
    }

    List<Column> of(List<Column> left, List<Column> right, int steps) {
        List<Column> many = swapped ? right : left;
        List<Column> one = swapped ? left : right;
        Map<Labels, Group> groups = new LinkedHashMap<>();
        for (Column column : many) {
            group(groups, column).many.add(column);
        }
        for (Column column : one) {
            group(groups, column).one.add(column);
        }
        boolean[] opposed = present(many, steps);
        List<Column> results = new ArrayList<>();
        groups.forEach((labels, group) -> {
            if (!group.one.isEmpty()) {
                context.budget().checkTime();
                int[] partners = partners(labels, group, opposed);
                join(group, partners, results);
            }
        });
        return Columns.merge(results, UNIQUE);
    }

    private Group group(Map<Labels, Group> groups, Column column) {
        Labels labels = column.labels().keep(matching.decisive());
        return groups.computeIfAbsent(labels, first -> new Group());
    }

    /** The steps at which any column has a value. */
    private static boolean[] present(List<Column> columns, int steps) {
        boolean[] present = new boolean[steps];
        for (Column column : columns) {
            for (int i = 0; i < steps; i++) {
                present[i] |= column.has(i);
            }
        }
        return present;
    }

    /**
     * For each step, the column of the "one" side that has a value, or -1. Two at a step are an
     * error if the other side has a sample in any group.
     */
    private int[] partners(Labels labels, Group group, boolean[] opposed) {
        int[] partners = new int[opposed.length];
        Arrays.fill(partners, -1);
        for (int index = 0; index < group.one.size(); index++) {
            Column column = group.one.get(index);
            for (int i = 0; i < partners.length; i++) {
                if (!opposed[i] || !column.has(i)) {
                    continue;
                }
                if (partners[i] >= 0) {
                    throw duplicate(
                            labels, column.labels(), group.one.get(partners[i]).labels());
                }
                partners[i] = index;
            }
        }
        return partners;
    }

    private QueryException duplicate(Labels group, Labels first, Labels second) {
        boolean inOrder = first.compareTo(second) < 0;
        String message = "found duplicate series for the match group %s on the %s hand-side of the"
                + " operation: [%s, %s];many-to-many matching not allowed: matching"
                + " labels must be unique on one side";
        return QueryException.execution(message.formatted(
                group, swapped ? "left" : "right", inOrder ? first : second, inOrder ? second : first));
    }

    private void join(Group group, int[] partners, List<Column> results) {
        boolean[] taken = new boolean[partners.length];
        for (Column column : group.many) {
            double[][] joined = new double[group.one.size()][];
            for (int i = 0; i < partners.length; i++) {
                if (partners[i] < 0 || !column.has(i)) {
                    continue;
                }
                if (matching.many() == Matching.Side.NONE && taken[i]) {
                    throw QueryException.execution(EXPLICIT);
                }
                taken[i] = true;
                Column partner = group.one.get(partners[i]);
                double value = apply(column.values()[i], partner.values()[i]);
                if (!Column.isPresent(value)) {
                    continue;
                }
                if (joined[partners[i]] == null) {
                    context.budget().takeColumn(column.labels(), partners.length);
                    joined[partners[i]] = Column.absent(partners.length);
                }
                joined[partners[i]][i] = value;
            }
            for (int index = 0; index < joined.length; index++) {
                if (joined[index] != null) {
                    Labels labels = labels(column.labels(), group.one.get(index).labels());
                    results.add(new Column(labels, isUnnamed(column), joined[index]));
                }
            }
        }
    }

    private boolean isUnnamed(Column column) {
        return column.unnamed() && !operation.operator().isArithmetic();
    }

    private double apply(double many, double one) {
        double left = swapped ? one : many;
        double right = swapped ? many : one;
        InfixOperator operator = operation.operator();
        if (NativeHistograms.is(left) || NativeHistograms.is(right) || operator.isTrim()) {
            return context.histograms().apply(operation, left, right);
        }
        if (operation.filters()) {
            return operator.holds(left, right) ? left : Column.ABSENT;
        }
        return operator.apply(left, right);
    }

    private Labels labels(Labels many, Labels one) {
        Labels labels = operation.filters() ? many : many.withoutMetric();
        if (matching.many() == Matching.Side.NONE) {
            List<String> named = matching.labels();
            return matching.on() ? labels.keep(named::contains) : labels.keep(name -> !named.contains(name));
        }
        for (String included : matching.included()) {
            labels = labels.with(included, one.get(included));
        }
        return labels;
    }
}

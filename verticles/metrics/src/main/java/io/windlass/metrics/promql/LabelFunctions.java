package io.windlass.metrics.promql;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Escapes;
import io.windlass.metrics.promql.syntax.Regex;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Functions that write labels. */
final class LabelFunctions {

    private LabelFunctions() {}

    /** Implements {@code label_replace}. */
    static List<Column> replace(List<Column> columns, List<String> texts, SampleBudget budget) {
        String target = texts.get(0);
        String replacement = texts.get(1);
        String source = texts.get(2);
        Pattern pattern = pattern(texts.get(3), budget);
        checkName(target, "invalid destination label name in label_replace(): ");
        return write(columns, target, labels -> {
            budget.checkTime();
            Matcher found = pattern.matcher(labels.get(source));
            return found.matches() ? Regex.expand(replacement, found, pattern, budget) : null;
        });
    }

    private static Pattern pattern(String expression, SampleBudget budget) {
        try {
            return Regex.pattern(expression, true, budget::takeBytes);
        } catch (QueryException refusal) {
            if (refusal.kind() != QueryException.Kind.BAD_DATA) {
                throw refusal;
            }
            throw QueryException.execution("invalid regular expression in label_replace(): " + expression);
        }
    }

    /** Implements {@code label_join}. */
    static List<Column> join(List<Column> columns, List<String> texts, SampleBudget budget) {
        String target = texts.get(0);
        List<String> sources = texts.subList(2, texts.size());
        checkName(target, "invalid destination label name in label_join(): ");
        for (String source : sources) {
            checkName(source, "invalid source label name in label_join(): ");
        }
        return write(columns, target, labels -> {
            List<String> values = sources.stream().map(labels::get).toList();
            values.forEach(
                    value -> budget.takeText(value.length() + texts.get(1).length()));
            return String.join(texts.get(1), values);
        });
    }

    private static void checkName(String name, String refusal) {
        if (!Escapes.isName(name)) {
            throw QueryException.execution(refusal + Escapes.quoted(name));
        }
    }

    /** Writes a label of each column; null leaves it as it is. */
    private static List<Column> write(List<Column> columns, String target, Function<Labels, String> value) {
        List<Column> results = new ArrayList<>(columns.size());
        for (Column column : columns) {
            String written = value.apply(column.labels());
            if (written == null) {
                results.add(column);
                continue;
            }
            boolean unnamed = column.unnamed() && !target.equals(Labels.METRIC);
            Labels labels = column.labels().with(target, written);
            results.add(new Column(labels, unnamed, column.values()));
        }
        return Columns.merge(results);
    }
}

package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.series.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats a query in the layout of Prometheus. Comments are dropped; parentheses stay. */
public final class QueryFormat {

    /** A longer expression is split into lines. */
    private static final int LINE_CHARS_MAX = 100;

    private static final String INDENT = "  ";
    private static final Pattern PLAIN_NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

    private final String query;

    /** The number of parentheses around an expression, which the parsed tree does not have. */
    private final IdentityHashMap<Expression, Integer> parentheses = new IdentityHashMap<>();

    /** An expression as one line, and as it is shown: split into lines if it is long. */
    private record Layout(String line, List<String> lines) {

        static Layout of(String line) {
            return new Layout(line, List.of(line));
        }

        static Layout of(String line, List<String> split) {
            return line.length() > LINE_CHARS_MAX ? new Layout(line, split) : of(line);
        }

        Layout between(String before, String after) {
            List<String> all = new ArrayList<>(lines);
            all.set(0, before + (before.isEmpty() ? all.get(0) : all.get(0).stripLeading()));
            all.set(all.size() - 1, all.get(all.size() - 1) + after);
            return new Layout(before + line + after, all);
        }

        List<String> indented() {
            return lines.stream().map(one -> INDENT + one).toList();
        }
    }

    private QueryFormat(String query) {
        this.query = query;
    }

    /**
     * Formats {@code query}.
     *
     * @throws QueryException if it cannot be parsed
     */
    public static String of(String query) {
        QueryFormat format = new QueryFormat(query);
        Expression parsed = Parser.parse(query, false, one -> format.parentheses.merge(one, 1, Integer::sum));
        return String.join("\n", format.layout(parsed).lines());
    }

    private Layout layout(Expression expression) {
        Layout layout = bare(expression);
        for (int i = parentheses.getOrDefault(expression, 0); i > 0; i--) {
            layout = enclosed("", List.of(layout));
        }
        return layout;
    }

    private Layout bare(Expression expression) {
        if (expression instanceof Expression.Constant constant) {
            return Layout.of(constant(constant));
        }
        if (expression instanceof Expression.Text text) {
            return Layout.of(Escapes.quoted(text.value()));
        }
        if (expression instanceof Expression.Selector selector) {
            return Layout.of(selector(selector) + timing(selector.timing()));
        }
        if (expression instanceof Expression.Range range) {
            String brackets = "[" + range.length().text() + "]";
            return Layout.of(selector(range.selector())
                    + brackets
                    + timing(range.selector().timing()));
        }
        if (expression instanceof Expression.Subquery inner) {
            String brackets = "[" + inner.length().text() + ":" + inner.step().text() + "]";
            return layout(inner.of()).between("", brackets + timing(inner.timing()));
        }
        if (expression instanceof Expression.Negation negation) {
            return layout(negation.of()).between("-", "");
        }
        if (expression instanceof Expression.Call call) {
            return enclosed(
                    call.function().name(),
                    call.arguments().stream().map(this::layout).toList());
        }
        return expression instanceof Expression.Binary binary
                ? binary(binary)
                : aggregation((Expression.Aggregation) expression);
    }

    /** A number that was written as a duration stays one. */
    private String constant(Expression.Constant constant) {
        int end = constant.start();
        while (end < query.length() && Character.isLetterOrDigit(query.charAt(end))) {
            end++;
        }
        String written = query.substring(constant.start(), end);
        return Durations.isDuration(written)
                ? Durations.text(Durations.millis(written))
                : Numbers.plain(constant.value()).replace("+", "");
    }

    private static Layout enclosed(String head, List<Layout> arguments) {
        List<String> lines = new ArrayList<>(List.of(head + "("));
        for (int i = 0; i < arguments.size(); i++) {
            lines.addAll(arguments
                    .get(i)
                    .between("", i + 1 < arguments.size() ? "," : "")
                    .indented());
        }
        lines.add(")");
        String line = arguments.stream().map(Layout::line).collect(Collectors.joining(", "));
        return Layout.of(head + "(" + line + ")", lines);
    }

    private Layout aggregation(Expression.Aggregation aggregation) {
        String head = aggregation.aggregator().word();
        if (aggregation.without() || !aggregation.labels().isEmpty()) {
            head += (aggregation.without() ? " without " : " by ") + names(aggregation.labels()) + " ";
        }
        List<Layout> arguments = new ArrayList<>();
        aggregation.parameter().ifPresent(parameter -> arguments.add(layout(parameter)));
        arguments.add(layout(aggregation.of()));
        return enclosed(head, arguments);
    }

    private Layout binary(Expression.Binary binary) {
        StringBuilder sign = new StringBuilder(binary.operator().sign());
        sign.append(binary.bool() ? " bool" : "");
        Matching matching = binary.matching();
        boolean isGrouped = matching.many() != Matching.Side.NONE;
        if (matching.on() || isGrouped || !matching.labels().isEmpty()) {
            sign.append(matching.on() ? " on " : " ignoring ").append(names(matching.labels()));
        }
        if (isGrouped) {
            sign.append(matching.many() == Matching.Side.LEFT ? " group_left " : " group_right ");
            sign.append(names(matching.included()));
        }
        Layout left = layout(binary.left());
        Layout right = layout(binary.right());
        List<String> lines = new ArrayList<>(left.indented());
        lines.add(sign.toString());
        lines.addAll(right.indented());
        return Layout.of(left.line() + " " + sign + " " + right.line(), lines);
    }

    private String selector(Expression.Selector selector) {
        boolean isNamed = query.charAt(selector.start()) != '{';
        String matchers = selector.matchers().stream()
                .skip(isNamed ? 1 : 0)
                .map(one -> name(one.name()) + one.kind().sign() + Escapes.quoted(one.value()))
                .sorted()
                .collect(Collectors.joining(","));
        return (isNamed ? selector.matchers().get(0).value() : "") + (matchers.isEmpty() ? "" : "{" + matchers + "}");
    }

    private static String timing(Timing timing) {
        String at = switch (timing.at()) {
            case EVALUATION -> "";
            case TIME -> " @ " + BigDecimal.valueOf(timing.atMillis(), 3).toPlainString();
            case START -> " @ start()";
            case END -> " @ end()";
        };
        String offset = timing.offset().text();
        return offset.isEmpty() ? at : at + " offset " + offset;
    }

    private static String names(List<String> labels) {
        return labels.stream().map(QueryFormat::name).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String name(String label) {
        return PLAIN_NAME.matcher(label).matches() ? label : Escapes.quoted(label);
    }
}

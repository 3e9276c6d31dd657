package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Expression;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Parser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The samples on which a rule depends, also through the recording rules that it reads. */
final class RuleInputs {
    final List<List<Matcher>> selectors = new ArrayList<>();

    /** The time for which a sample counts in ranges; 0 if the rule reads only the newest samples. */
    final long rangeMillis;

    private final List<Rule> recording;
    private final Map<Rule, Long> ranges = new HashMap<>();

    RuleInputs(Rule rule, List<Rule> recording) {
        this.recording = recording;
        this.rangeMillis = range(rule);
    }

    private long range(Rule rule) {
        // A rule may read itself.
        if (ranges.putIfAbsent(rule, 0L) == null) {
            ranges.put(rule, range(Parser.parse(rule.expr(), false)));
        }
        return ranges.get(rule);
    }

    private long range(Expression expression) {
        if (expression instanceof Expression.Selector selector) {
            selectors.add(selector.matchers());
            return recording.stream()
                    .filter(rule -> selector.matchers().stream()
                            .filter(matcher -> matcher.name().equals(Labels.METRIC))
                            .allMatch(matcher -> matcher.matches(Labels.of(Labels.METRIC, rule.record()))))
                    .mapToLong(this::range)
                    .reduce(0, Math::max);
        }
        if (expression instanceof Expression.Range range) {
            return range.millis() + range(range.selector());
        }
        if (expression instanceof Expression.Subquery subquery) {
            return subquery.millis() + range(subquery.of());
        }
        return operands(expression).mapToLong(this::range).reduce(0, Math::max);
    }

    private static Stream<Expression> operands(Expression expression) {
        if (expression instanceof Expression.Binary binary) {
            return Stream.of(binary.left(), binary.right());
        }
        if (expression instanceof Expression.Call call) {
            return call.arguments().stream();
        }
        if (expression instanceof Expression.Aggregation aggregation) {
            return Stream.of(aggregation.of());
        }
        return expression instanceof Expression.Negation negation ? Stream.of(negation.of()) : Stream.empty();
    }
}

package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** Reads selectors that stand alone, as {@code up{job="node"}}. */
public final class Selectors {

    private Selectors() {}

    /**
     * The conditions of a selector.
     *
     * @throws QueryException if the text is not a selector
     */
    public static List<Matcher> parse(String text) {
        return parse(text, Matchers.limit()).matchers();
    }

    /** The selectors of one request; {@code memory} gets their bytes. */
    public static List<List<Matcher>> parseAll(List<String> texts, LongConsumer memory) {
        LongConsumer shared = Matchers.limit().andThen(memory);
        return texts.stream().map(text -> parse(text, shared).matchers()).toList();
    }

    /** Whether a selector has {@code offset} or {@code @}, which its conditions leave out. */
    public static boolean hasTiming(String text) {
        return !parse(text, Matchers.limit()).timing().equals(Timing.NOW);
    }

    private static Expression.Selector parse(String text, LongConsumer memory) {
        if (Parser.parse(text, DurationParser.Scope.UNKNOWN, memory, false) instanceof Expression.Selector selector) {
            return selector;
        }
        throw QueryException.badData("invalid parameter \"match[]\": it has to be a selector");
    }

    /** The labels that a selector fixes with {@code =}; {@code absent} returns them. */
    public static Labels pinned(Expression expression) {
        Expression inner = expression instanceof Expression.Range range ? range.selector() : expression;
        if (!(inner instanceof Expression.Selector selector)) {
            return Labels.EMPTY;
        }
        Map<String, String> pinned = new HashMap<>();
        for (Matcher matcher : selector.matchers()) {
            boolean once = selector.matchers().stream()
                            .filter(m -> m.name().equals(matcher.name()))
                            .count()
                    == 1;
            if (once && matcher.kind() == Matcher.Kind.EQUAL) {
                pinned.put(matcher.name(), matcher.value());
            }
        }
        return Labels.of(pinned).withoutMetric();
    }
}

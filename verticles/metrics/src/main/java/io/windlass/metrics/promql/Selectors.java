package io.windlass.metrics.promql;

import java.util.List;

/** Reads selectors that stand alone, as {@code up{job="node"}}. */
public final class Selectors {

    private Selectors() {}

    /**
     * The conditions of a selector.
     *
     * @throws QueryException if the text is not a selector
     */
    public static List<Matcher> parse(String text) {
        if (Parser.parse(text, false) instanceof Expression.Selector selector) {
            return selector.matchers();
        }
        throw QueryException.badData("invalid parameter \"match[]\": it has to be a selector");
    }
}

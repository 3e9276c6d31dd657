package io.windlass.metrics.alerting;

import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.promql.Matcher;
import io.windlass.metrics.promql.Matchers;
import io.windlass.metrics.promql.QueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** Conditions on labels as routes and inhibitions write them. */
final class Conditions {

    private Conditions() {}

    /**
     * The conditions of two members that a client may leave out.
     *
     * @param match labels with the values that they have to have
     * @param matchers texts such as {@code severity=~"page|warning"}
     */
    static List<Matcher> of(Map<String, String> match, List<String> matchers) {
        List<Matcher> all = new ArrayList<>();
        if (match != null) {
            match.forEach((name, value) -> all.add(Matcher.of(name, Matcher.Kind.EQUAL, value)));
        }
        if (matchers != null) {
            LongConsumer memory = Matchers.limit();
            matchers.forEach(text -> all.addAll(parse(text, memory)));
        }
        return all;
    }

    private static List<Matcher> parse(String text, LongConsumer memory) {
        try {
            return Matchers.parse(text, memory);
        } catch (QueryException malformed) {
            throw AlertingException.invalid("bad matcher " + text + ": " + malformed.getMessage());
        }
    }

    static boolean pass(List<Matcher> conditions, Alert alert) {
        return Matchers.match(conditions, alert.set());
    }
}

package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import java.util.List;
import java.util.function.LongConsumer;

/** Lists of conditions on labels, as silences and routes have them. */
public final class Matchers {

    private static final long BYTES_MAX = 32_000_000;

    private Matchers() {}

    /**
     * Counts the bytes of the tokens and regular expressions that one request parses, and throws a
     * {@link QueryException} when they are too many.
     */
    public static LongConsumer limit() {
        long[] sum = {0};
        return bytes -> {
            sum[0] += bytes;
            if (sum[0] > BYTES_MAX) {
                throw QueryException.badData("the parsed expressions take more than 32 MB: use fewer matchers, shorter"
                        + " regular expressions, or fewer repetitions");
            }
        };
    }

    /**
     * The conditions in a text such as <code>severity="page", instance=~"db.*"</code>, with or
     * without braces around them.
     *
     * @throws QueryException if the text is malformed
     */
    public static List<Matcher> parse(String text) {
        return parse(text, limit());
    }

    /** The same for one of several texts that share a {@link #limit}. */
    public static List<Matcher> parse(String text, LongConsumer memory) {
        String bare = text.strip();
        boolean braces = bare.startsWith("{") && bare.endsWith("}");
        TokenStream words = new TokenStream(braces ? bare : "{" + bare + "}", memory);
        List<Matcher> matchers = new SelectorParser(words, DurationParser.Scope.UNKNOWN).conditions();
        if (words.peek().kind() != Token.Kind.END) {
            throw words.unexpected("label matching", "");
        }
        return matchers;
    }

    /** Whether labels pass all conditions. */
    public static boolean match(List<Matcher> matchers, Labels labels) {
        return matchers.stream().allMatch(matcher -> matcher.matches(labels));
    }
}

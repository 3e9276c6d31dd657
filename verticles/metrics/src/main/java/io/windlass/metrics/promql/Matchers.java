package io.windlass.metrics.promql;

import java.util.List;

/** Lists of conditions on labels, as silences and routes have them. */
public final class Matchers {

    private Matchers() {}

    /**
     * The conditions in a text such as <code>severity="page", instance=~"db.*"</code>, with or
     * without braces around them.
     *
     * @throws QueryException if the text is malformed
     */
    public static List<Matcher> parse(String text) {
        String bare = text.strip();
        boolean braces = bare.startsWith("{") && bare.endsWith("}");
        TokenStream words = new TokenStream(braces ? bare : "{" + bare + "}");
        List<Matcher> matchers = new SelectorParser(words).conditions();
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

package io.windlass.metrics.promql.syntax;

import io.windlass.metrics.promql.series.Labels;

/**
 * A token of a query.
 *
 * @param text the source text; for a string, its unescaped value
 * @param start the offset of its first character
 * @param end the offset after its last character
 */
record Token(Kind kind, String text, int start, int end) {

    enum Kind {
        NAME,
        NUMBER,
        DURATION,
        STRING,
        SIGN,
        END
    }

    boolean is(String sign) {
        return kind == Kind.SIGN && text.equals(sign);
    }

    boolean isWord(String word) {
        return kind == Kind.NAME && text.equalsIgnoreCase(word);
    }

    /** Describes the token for an error message. */
    String shown() {
        return switch (kind) {
            case END -> "end of input";
            case STRING -> "string " + Labels.quoted(text);
            case NAME -> "identifier " + Labels.quoted(text);
            case NUMBER -> "number " + Labels.quoted(text);
            case DURATION -> "duration " + Labels.quoted(text);
            case SIGN -> Labels.quoted(text);
        };
    }
}

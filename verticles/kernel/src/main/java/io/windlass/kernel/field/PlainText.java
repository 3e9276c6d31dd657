package io.windlass.kernel.field;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Converts numbers and booleans in a path or query, where every value is a string. */
public final class PlainText {
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}");

    /** The plus of an exponent arrives as a space, unless the client has escaped it. */
    private static final Pattern DECIMAL =
            Pattern.compile("[-+]?(?:[0-9]{1,18}(?:\\.[0-9]{0,80})?|\\.[0-9]{1,80})" + "(?:[eE][-+ ]?[0-9]{1,3})?");

    private PlainText() {}

    /** Converts {@code text} to a raw JSON number or boolean; returns anything else unchanged. */
    public static Object raw(Object text) {
        if (!(text instanceof String words)) {
            return text;
        }
        if (WHOLE.matcher(words).matches()) {
            return Long.valueOf(words);
        }
        if (DECIMAL.matcher(words).matches()) {
            return new BigDecimal(words.replace(' ', '+'));
        }
        return words.equals("true") || words.equals("false") ? Boolean.valueOf(words) : text;
    }

    /** The whole number of a text or a JSON value, in any notation: {@code 120}, {@code 1.2E2}. */
    public static Optional<Long> whole(Object text) {
        return FieldTypes.wholeNumber(raw(text)) instanceof Long number ? Optional.of(number) : Optional.empty();
    }
}

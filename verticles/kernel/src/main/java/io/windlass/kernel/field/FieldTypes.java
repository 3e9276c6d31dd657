package io.windlass.kernel.field;

import io.windlass.kernel.answer.Document;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The kinds of field that every feature can use. */
public final class FieldTypes {
    private FieldTypes() {}

    /** A text that matches {@code pattern}; {@code code} is the error if it does not match. */
    public static FieldType<String> text(String pattern, int lengthMax, String code) {
        return text(pattern, Pattern.compile(pattern).asMatchPredicate(), lengthMax, code);
    }

    private static FieldType<String> text(String pattern, Predicate<String> matches, int lengthMax, String code) {
        return new Simple<>(
                (name, raw) -> raw instanceof String text
                                && text.length() <= lengthMax
                                && isUnicode(text)
                                && matches.test(text)
                        ? Read.good(text)
                        : mismatch(code, name, raw, pattern),
                textSchema(pattern, lengthMax));
    }

    /** Refuses a value. A number may look as if it matched the pattern, so its refusal names the type. */
    static Read<String> mismatch(String code, String name, Object raw, String pattern) {
        String type = raw instanceof String ? "" : " must be a string, in quotes, and";
        return Read.bad(code, name, name + type + " must match " + pattern);
    }

    /**
     * A text of ASCII characters, checked without a regular expression.
     *
     * @param first the allowed first characters, as the body of a regex character class
     * @param rest the allowed remaining characters, in the same form
     * @param lengthMin at least 1
     * @param code the error code for an invalid value
     */
    public static TokenType token(String first, String rest, int lengthMin, int lengthMax, String code) {
        return new TokenType(first, rest, lengthMin, lengthMax, code);
    }

    /**
     * A client-chosen name: 1 to 256 bytes of UTF-8 without control characters.
     *
     * @param code the error code for an invalid value
     */
    public static FieldType<String> name(String code) {
        return new Name(code);
    }

    /** Decodes {@code bytes}; empty if they are not valid UTF-8. */
    public static Optional<String> utf8(byte[] bytes) {
        return Name.ofBytes(bytes);
    }

    static Document textSchema(String pattern, int lengthMax) {
        return out -> {
            out.text("type", "string");
            out.text("pattern", pattern);
            out.number("maxLength", lengthMax);
        };
    }

    /** A text of at most {@code lengthMax} characters, without control characters. */
    public static FieldType<String> words(int lengthMax) {
        String pattern = "^[^\\x00-\\x1f\\x7f]{0," + lengthMax + "}$";
        return text(pattern, FieldTypes::isPrintable, lengthMax, FieldType.INVALID_FIELD);
    }

    private static boolean isPrintable(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) == 0x7f) {
                return false;
            }
        }
        return true;
    }

    /** An enumeration of {@code values}, each spelled as {@code word} returns it. */
    public static <T> FieldType<T> choice(List<T> values, Function<T, String> word) {
        List<String> words = values.stream().map(word).toList();
        return new Simple<>(
                (name, raw) -> {
                    int index = raw instanceof String ? words.indexOf(raw) : -1;
                    return index < 0
                            ? Read.bad(FieldType.INVALID_FIELD, name, name + " is one of " + words)
                            : Read.good(values.get(index));
                },
                out -> {
                    out.text("type", "string");
                    out.texts("enum", words);
                });
    }

    /** True or false. */
    public static FieldType<Boolean> flag() {
        return new Simple<>(
                (name, raw) -> raw instanceof Boolean flag
                        ? Read.good(flag)
                        : Read.bad(FieldType.INVALID_FIELD, name, name + " must be true or false"),
                out -> out.text("type", "boolean"));
    }

    /** A whole number between two bounds, both included. */
    public static FieldType<Long> whole(long min, long max) {
        return new Simple<>(
                (name, raw) -> wholeNumber(raw) instanceof Long number && number >= min && number <= max
                        ? Read.good(number)
                        : Read.bad(
                                FieldType.INVALID_FIELD,
                                name,
                                name + " must be a whole number from " + min + " to " + max),
                out -> {
                    out.text("type", "integer");
                    if (min < Integer.MIN_VALUE || max > Integer.MAX_VALUE) {
                        // Without it, generated clients read 32 bits.
                        out.text("format", "int64");
                    }
                    out.number("minimum", min);
                    out.number("maximum", max);
                });
    }

    /** Accepts 120.0 as 120, as JSON Schema does; languages without integers write it that way. */
    static Object wholeNumber(Object raw) {
        if (!(raw instanceof BigDecimal number)) {
            return raw;
        }
        try {
            return number.longValueExact();
        } catch (ArithmeticException notWhole) {
            return raw;
        }
    }

    /** Like {@link #whole}, for a path or query parameter, which arrives as a string. */
    public static FieldType<Long> digits(long min, long max) {
        FieldType<Long> whole = whole(min, max);
        return new Simple<>((name, raw) -> whole.read(name, PlainText.raw(raw)), whole.schema());
    }

    /** A pagination cursor: a string for clients, an offset for the feature. */
    public static FieldType<NumberKey> cursor() {
        return new Simple<>(NumberKey::read, out -> {
            out.text("type", "string");
            out.text("pattern", "^[0-9]+$");
        });
    }

    /** A list of at most {@code countMax} values of one kind. */
    public static <T> FieldType<List<T>> list(FieldType<T> item, int countMax) {
        return new Many<>(item, countMax);
    }

    /**
     * A sorted map of at most {@code countMax} strings; a key and its value have at most {@code
     * lengthMax} characters together.
     */
    public static FieldType<Map<String, String>> texts(int countMax, int lengthMax) {
        return new Simple<>((name, raw) -> readTexts(name, raw, countMax, lengthMax), out -> {
            out.text("type", "object");
            out.number("maxProperties", countMax);
            out.object("additionalProperties", texts -> texts.text("type", "string"));
        });
    }

    private static Read<Map<String, String>> readTexts(String name, Object raw, int countMax, int lengthMax) {
        if (!(raw instanceof Map<?, ?> map) || map.size() > countMax) {
            return Read.bad(
                    FieldType.INVALID_FIELD, name, name + " must be an object of at most " + countMax + " texts");
        }
        Map<String, String> texts = new TreeMap<>();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!(entry.getKey() instanceof String key)
                    || !(entry.getValue() instanceof String value)
                    || key.length() + value.length() > lengthMax
                    || !isUnicode(key)
                    || !isUnicode(value)) {
                return Read.bad(
                        FieldType.INVALID_FIELD, name, name + " holds texts of at most " + lengthMax + " characters");
            }
            texts.put(key, value);
        }
        return Read.good(texts);
    }

    /**
     * Whether {@code text} has no unpaired surrogate, so that it survives a round trip through
     * UTF-8.
     */
    public static boolean isUnicode(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                int point = text.codePointAt(i);
                if (!Character.isSupplementaryCodePoint(point)) {
                    return false;
                }
                i++;
            }
        }
        return true;
    }

    /** Reads one kind of field. */
    private interface Reader<T> {
        Read<T> read(String name, Object raw);
    }

    private record Many<T>(FieldType<T> item, int countMax) implements FieldType<List<T>> {
        @Override
        public Read<List<T>> read(String name, Object raw) {
            return read(name, raw, item::read);
        }

        @Override
        public Read<List<T>> sought(String name, Object raw) {
            return read(name, raw, item::sought);
        }

        private Read<List<T>> read(String name, Object raw, Reader<T> reader) {
            if (!(raw instanceof List<?> list) || list.size() > countMax) {
                return Read.bad(INVALID_FIELD, name, name + " must be a list of at most " + countMax);
            }
            List<T> values = new ArrayList<>();
            for (Object one : list) {
                Read<T> read = reader.read(name, one);
                if (read instanceof Read.Bad<T> bad) {
                    return new Read.Bad<>(bad.why().inItem(name, values.size()));
                }
                values.add(((Read.Good<T>) read).value());
            }
            return Read.good(values);
        }

        @Override
        public Document schema() {
            return out -> {
                out.text("type", "array");
                out.number("maxItems", countMax);
                out.object("items", item.schema());
            };
        }
    }

    private record Simple<T>(Reader<T> reader, Document schema) implements FieldType<T> {
        @Override
        public Read<T> read(String name, Object raw) {
            return reader.read(name, raw);
        }
    }
}

package io.windlass.kernel.effect;

import io.windlass.base.wire.Decimals;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.FieldType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Renders documents as compact JSON, for payloads whose exact bytes are signed. */
public final class JsonText implements DocumentWriter {
    private static final int FIRST_PRINTABLE = 0x20;

    private final StringBuilder json = new StringBuilder();

    private JsonText() {}

    /** A document as a JSON object. */
    public static String of(Document document) {
        JsonText text = new JsonText();
        document.write(text);
        return "{" + text.json + "}";
    }

    /** Renders a raw value (see {@link FieldType}) as JSON. */
    public static String ofRaw(Object raw) {
        if (raw instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(one -> quoted((String) one.getKey()) + ":" + ofRaw(one.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (raw instanceof List<?> values) {
            return list(values.stream().map(JsonText::ofRaw).toList());
        }
        if (raw instanceof BigDecimal number) {
            return number.toPlainString();
        }
        return raw instanceof String text
                ? quoted(text)
                : raw instanceof Long || raw instanceof Boolean ? raw.toString() : "null";
    }

    /** Quotes and escapes {@code value} as a JSON string. */
    public static String quoted(String value) {
        return quote(value, new StringBuilder(value.length() + 2)).toString();
    }

    /** Appends the runs between escapes whole, since most texts have no escape. */
    private static StringBuilder quote(String value, StringBuilder quoted) {
        quoted.append('"');
        int plain = 0;
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c < FIRST_PRINTABLE) {
                quoted.append(value, plain, i).append("\\u00").append(Character.forDigit(c >> 4, 16));
                quoted.append(Character.forDigit(c & 0xF, 16));
                plain = i + 1;
            } else if (c == '"' || c == '\\') {
                quoted.append(value, plain, i).append('\\');
                plain = i;
            }
        }
        return quoted.append(value.substring(plain)).append('"');
    }

    @Override
    public void text(String name, String value) {
        member(name, quoted(value));
    }

    @Override
    public void number(String name, long value) {
        member(name, Long.toString(value));
    }

    @Override
    public void decimal(String name, long units, int places) {
        member(name, Decimals.shortest(units, places));
    }

    @Override
    public void decimals(String name, List<Long> units, int places) {
        member(
                name,
                list(units.stream().map(one -> Decimals.shortest(one, places)).toList()));
    }

    @Override
    public void flag(String name, boolean value) {
        member(name, Boolean.toString(value));
    }

    @Override
    public void absent(String name) {
        member(name, "null");
    }

    @Override
    public void object(String name, Document value) {
        member(name, of(value));
    }

    @Override
    public void list(String name, List<? extends Document> values) {
        member(name, list(values.stream().map(JsonText::of).toList()));
    }

    @Override
    public void texts(String name, List<String> values) {
        member(name, list(values.stream().map(JsonText::quoted).toList()));
    }

    private static String list(List<String> values) {
        return values.stream().collect(Collectors.joining(",", "[", "]"));
    }

    private void member(String name, String value) {
        quote(name, json.length() == 0 ? json : json.append(',')).append(':').append(value);
    }

    @Override
    public void members(String object) {
        json.append(object, 1, object.length() - 1);
    }
}

package io.windlass.edge.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A pull parser for the raw values of one JSON text.
 *
 * <p>Syntax errors throw. Input that Jackson accepts but requests must not contain (a duplicate
 * name, an unpaired surrogate, a huge exponent) is recorded with {@link #trouble}, so that only the
 * affected list element fails. Recursion is bounded by the parser's nesting limit.
 */
public final class JsonValues {
    /** The largest accepted scale: 1e999999999 is short, but expanding it would exhaust memory. */
    private static final int SCALE_MAX = 64;

    private final JsonParser parser;
    private final boolean isEscaped;
    private Optional<String> trouble = Optional.empty();

    /**
     * Wraps {@code parser}.
     *
     * @param isEscaped whether the text has a backslash anywhere
     */
    JsonValues(JsonParser parser, boolean isEscaped) {
        this.parser = parser;
        this.isEscaped = isEscaped;
    }

    /** Returns and clears the recorded error. */
    public Optional<String> takeTrouble() {
        Optional<String> first = trouble;
        trouble = Optional.empty();
        return first;
    }

    /** Records an error; only the first is kept. */
    public void trouble(String detail) {
        if (trouble.isEmpty()) {
            trouble = Optional.of(detail);
        }
    }

    /** The name of the object's next member, whose value is read next; empty at its end. */
    public Optional<String> nextName() throws IOException {
        String name = parser.nextFieldName();
        if (name == null) {
            return Optional.empty();
        }
        parser.nextToken();
        return Optional.of(check(name));
    }

    /** Advances to the next array element; returns false at the end of the array. */
    public boolean nextElement() throws IOException {
        return parser.nextToken() != JsonToken.END_ARRAY;
    }

    public boolean isObject() {
        return parser.currentToken() == JsonToken.START_OBJECT;
    }

    public boolean isArray() {
        return parser.currentToken() == JsonToken.START_ARRAY;
    }

    /** Reads the members of the current object. */
    public Map<String, Object> object() throws IOException {
        Map<String, Object> members = new LinkedHashMap<>();
        for (Optional<String> name = nextName(); name.isPresent(); name = nextName()) {
            if (members.put(name.get(), value()) != null) {
                trouble("the member " + name.get() + " is duplicated");
            }
        }
        return members;
    }

    /** Reads the current value. */
    public Object value() throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object();
            case START_ARRAY -> array();
            case VALUE_STRING -> check(parser.getText());
            case VALUE_NUMBER_INT -> whole();
            case VALUE_NUMBER_FLOAT -> fraction();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            default -> FieldType.NULL;
        };
    }

    private List<Object> array() throws IOException {
        List<Object> values = new ArrayList<>();
        while (nextElement()) {
            values.add(value());
        }
        return values;
    }

    private Object whole() throws IOException {
        return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                ? new BigDecimal(parser.getBigIntegerValue())
                : (Object) parser.getLongValue();
    }

    private BigDecimal fraction() throws IOException {
        BigDecimal number = parser.getDecimalValue();
        if (Math.abs((long) number.scale()) > SCALE_MAX) {
            trouble("the exponent of a number is too large");
        }
        return number;
    }

    /** Checks for unpaired surrogates, which UTF-8 cannot encode but a JSON escape can. */
    private String check(String text) {
        if (isEscaped && !FieldTypes.isUnicode(text)) {
            trouble("an unpaired surrogate");
        }
        return text;
    }
}

package io.windlass.server.demo.sample;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The named values of the sample, and their use in its texts. {@code ${item/name}} is a JSON
 * pointer into the values, and {@code ${time+30}} is the date 30 days after a time.
 */
final class Placeholders {
    private static final Pattern ONE = Pattern.compile("\\$\\{([\\w/]+)(?:\\+(\\d+))?}");
    private static final int DATE_CHARS = 10;

    private final JsonObject values;

    Placeholders(JsonObject values) {
        this.values = values.copy();
    }

    void put(String name, Object value) {
        values.put(name, value);
    }

    JsonArray list(String name) {
        return values.getJsonArray(name);
    }

    /** A copy of a JSON value without placeholders; one that is a whole text keeps its type. */
    Object fill(Object template) {
        if (template instanceof JsonObject object) {
            JsonObject filled = new JsonObject();
            object.forEach(member -> filled.put(member.getKey(), fill(member.getValue())));
            return filled;
        }
        if (template instanceof JsonArray array) {
            return new JsonArray(array.stream().map(this::fill).toList());
        }
        if (!(template instanceof String text)) {
            return template;
        }
        Matcher found = ONE.matcher(text);
        return found.matches()
                ? value(found)
                : found.replaceAll(one -> Matcher.quoteReplacement(value(one).toString()));
    }

    private Object value(MatchResult placeholder) {
        Object value = JsonPointer.from("/" + placeholder.group(1)).queryJson(values);
        if (value == null) {
            throw new UncheckedIOException(
                    new IOException("it needs " + placeholder.group() + " of a system that has failed"));
        }
        return placeholder.group(2) == null
                ? value
                : LocalDate.parse(value.toString().substring(0, DATE_CHARS))
                        .plusDays(Integer.parseInt(placeholder.group(2)))
                        .toString();
    }
}

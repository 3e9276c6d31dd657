package io.windlass.server.imports.places;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values of one record of a file, under their paths without punctuation. */
final class Entry {
    private static final Pattern LINE_BREAK = Pattern.compile("\\s*[\\r\\n]\\s*");
    private static final Pattern NESTED = Pattern.compile("[\\[{]\\s*[\"{\\]}]");
    private static final Pattern FORMULA_GUARD = Pattern.compile("^'(?=[-+=@])");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    private final Map<String, List<Object>> values = new HashMap<>();

    private final Map<String, String> unread = new LinkedHashMap<>();
    private final ColumnMap columns;

    Entry(JsonObject record, ColumnMap columns) {
        this.columns = columns;
        record.forEach(member -> add(member.getKey(), parsed(member.getKey(), member.getValue())));
    }

    /**
     * A table has lists and objects as JSON in a cell. A node wraps a list in its column's name.
     */
    private static Object parsed(String column, Object value) {
        if (!(value instanceof String text)) {
            return value;
        }
        if (!NESTED.matcher(text).lookingAt()) {
            return FORMULA_GUARD.matcher(text).replaceFirst("");
        }
        try {
            Object nested = Json.decodeValue(text);
            return nested instanceof JsonObject wrapper
                            && wrapper.size() == 1
                            && wrapper.getValue(column) instanceof JsonArray list
                    ? list
                    : nested;
        } catch (DecodeException noJson) {
            return value;
        }
    }

    private void add(String path, Object value) {
        if (value instanceof JsonArray list) {
            list.forEach(item -> add(path, item));
        } else if (value != null && !(value instanceof String text && text.isBlank())) {
            String letters = BusinessField.letters(path);
            if (!letters.isEmpty()) {
                values.computeIfAbsent(letters, any -> new ArrayList<>()).add(value);
            }
            if (value instanceof JsonObject object) {
                // Overpass has the tags of an element in an object of their own.
                String prefix = letters.equals("tags") ? "" : path + ".";
                object.forEach(member -> add(prefix + member.getKey(), member.getValue()));
            } else {
                unread.put(letters, path);
            }
        }
    }

    /** The values at a path, objects included. */
    List<Object> at(String path) {
        if (values.containsKey(path)) {
            unread.values()
                    .removeIf(name ->
                            BusinessField.letters(name.split("[.]", -1)[0]).equals(path));
            unread.remove(path);
        }
        return values.getOrDefault(path, List.of());
    }

    /** The plain values at a path, each in one line. */
    Stream<String> texts(String path) {
        unread.remove(path);
        return values.getOrDefault(path, List.of()).stream()
                .filter(value -> !(value instanceof JsonObject))
                .map(value -> LINE_BREAK.matcher(value.toString().strip()).replaceAll(", "))
                .map(text -> CONTROL.matcher(text).replaceAll(" "));
    }

    /** The plain values of a field, those under its preferred names first. */
    Stream<String> all(BusinessField field) {
        return columns.names(field).stream().flatMap(this::texts);
    }

    Optional<String> first(BusinessField field) {
        return all(field).findFirst();
    }

    boolean has(String path, String... anyOf) {
        return texts(path).anyMatch(text -> Stream.of(anyOf).anyMatch(text::equalsIgnoreCase));
    }

    /** The columns whose values nobody has asked for, as the file spells them. */
    List<String> unread() {
        return List.copyOf(unread.values());
    }

    Set<String> paths() {
        return values.keySet();
    }
}

package io.windlass.kernel.effect;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The members of a JSON object from an external source. Accessors return an empty result if a
 * member is missing or has another type.
 *
 * @param values raw values by name, see {@code FieldType}
 */
public record JsonMembers(Map<String, Object> values) {
    /** An object without members. */
    public static final JsonMembers NONE = new JsonMembers(Map.of());

    /** The string member {@code name}. */
    public Optional<String> text(String name) {
        return values.get(name) instanceof String text ? Optional.of(text) : Optional.empty();
    }

    /** The integer member {@code name}. */
    public Optional<Long> number(String name) {
        return values.get(name) instanceof Long number ? Optional.of(number) : Optional.empty();
    }

    /** The objects of a list; none if it is missing. */
    @SuppressWarnings("unchecked")
    public List<JsonMembers> objects(String name) {
        return values.get(name) instanceof List<?> list
                ? list.stream()
                        .filter(Map.class::isInstance)
                        .map(one -> new JsonMembers((Map<String, Object>) one))
                        .toList()
                : List.of();
    }

    /** The object member {@code name}, or {@link #NONE}. */
    @SuppressWarnings("unchecked")
    public JsonMembers object(String name) {
        return values.get(name) instanceof Map<?, ?> map ? new JsonMembers((Map<String, Object>) map) : NONE;
    }
}

package io.windlass.kernel.field;

import io.windlass.kernel.answer.Document;

/**
 * The values that a field may hold, and their reader.
 *
 * <p>A raw value is a parsed JSON value: {@code String}, {@code Long} (a whole number that fits),
 * {@code java.math.BigDecimal} (any other number), {@code Boolean}, {@code java.util.Map} with
 * texts as keys, {@code java.util.List}, or {@link #NULL}. Fields of path and query are always
 * {@code String}.
 *
 * @param <T> the value
 */
public interface FieldType<T> {
    /** The raw value of a JSON {@code null}. */
    Object NULL = Null.VALUE;

    /** The error code of a field that no more specific code fits. */
    String INVALID_FIELD = "invalid-field";

    /** The error code of a member or parameter that its object or endpoint does not have. */
    String UNKNOWN_FIELD = "unknown-field";

    /** The flag in the schema of an integer which says that the value may also have a fraction. */
    String DECIMAL_EXTENSION = "x-windlass-decimal";

    /** Reads a raw value of the field {@code name}. */
    Read<T> read(String name, Object raw);

    /**
     * Reads a raw value that is used only for a lookup. An impossible name is then not malformed;
     * it is simply not found.
     */
    default Read<T> sought(String name, Object raw) {
        return read(name, raw);
    }

    /** The JSON Schema of the raw value. */
    Document schema();

    /** Marks a field that excludes the example of another, so that example bodies leave it out. */
    record Alternative<T>(FieldType<T> type) implements FieldType<T> {
        @Override
        public Read<T> read(String name, Object raw) {
            return type.read(name, raw);
        }

        @Override
        public Document schema() {
            return type.schema();
        }
    }

    /** The type of {@link #NULL}; an enum, so that a relayed request can hold it. */
    enum Null {
        VALUE
    }
}

package io.windlass.kernel.field;

import io.windlass.kernel.answer.Malformed;
import java.util.Optional;

/**
 * One field of a request, declared once: reading, order of validation, documentation and contract
 * tests all derive from it.
 *
 * @param name as clients write it, snake_case
 * @param place the part of the request that holds the field
 * @param presence whether the field is required
 * @param type the allowed values
 * @param example a valid value, as text
 * @param missingCode the error code if it is required and missing
 * @param <T> the value
 */
public record Field<T>(
        String name, Place place, Presence presence, FieldType<T> type, String example, String missingCode) {
    private static final String FOR_EXAMPLE = ", for example ";

    /** The part of a request that holds a field. */
    public enum Place {
        /** In the path. */
        PATH,
        /** In the query string. */
        QUERY,
        /** In the JSON object of the body. */
        BODY
    }

    /** Whether a field is required. */
    public enum Presence {
        /** The field must be present. */
        REQUIRED,
        /** The field may be omitted. */
        OPTIONAL,
        /** The field may be omitted, and {@code null} means the same. */
        NULLABLE
    }

    /** A field of the path. */
    public static <T> Field<T> path(String name, FieldType<T> type, String example) {
        return required(name, Place.PATH, type, example);
    }

    /** A required query parameter. */
    public static <T> Field<T> query(String name, FieldType<T> type, String example) {
        return required(name, Place.QUERY, type, example);
    }

    /** An optional parameter of the query. */
    public static <T> Field<T> optionalQuery(String name, FieldType<T> type, String example) {
        return new Field<>(name, Place.QUERY, Presence.OPTIONAL, type, example, FieldType.INVALID_FIELD);
    }

    /** A required field of the body. */
    public static <T> Field<T> body(String name, FieldType<T> type, String example) {
        return required(name, Place.BODY, type, example);
    }

    /** An optional field of the body. */
    public static <T> Field<T> optional(String name, FieldType<T> type, String example) {
        return new Field<>(name, Place.BODY, Presence.OPTIONAL, type, example, FieldType.INVALID_FIELD);
    }

    /** An optional field of the body that takes {@code null} for no value, as many serializers write it. */
    public static <T> Field<T> nullable(String name, FieldType<T> type, String example) {
        return new Field<>(name, Place.BODY, Presence.NULLABLE, type, example, FieldType.INVALID_FIELD);
    }

    /** Whether a raw value stands for an omitted field. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isLeftOut(Object raw) {
        return raw == FieldType.NULL && presence == Presence.NULLABLE;
    }

    /** Returns a copy that reports {@code code} when the field is missing. */
    public Field<T> orElse(String code) {
        return new Field<>(name, place, presence, type, example, code);
    }

    /** Reads a raw value; see {@link FieldType#read}. Error messages include the example. */
    public Read<T> read(Object raw) {
        return withExample(type.read(name, raw));
    }

    /** Reads a raw value of a request that changes nothing; see {@link FieldType#sought}. */
    public Read<T> sought(Object raw) {
        return withExample(type.sought(name, raw));
    }

    private Read<T> withExample(Read<T> read) {
        if (read instanceof Read.Bad<T> bad) {
            Malformed why = bad.why();
            // The error of an item's member has the example of that member.
            return why.detail().contains(FOR_EXAMPLE)
                    ? read
                    : Read.bad(why.code(), why.field(), why.detail() + FOR_EXAMPLE + example);
        }
        return read;
    }

    /** The error if a required field is missing. */
    public Optional<Malformed> missing() {
        return presence != Presence.REQUIRED
                ? Optional.empty()
                : Optional.of(new Malformed(missingCode, name, name + " is required"));
    }

    private static <T> Field<T> required(String name, Place place, FieldType<T> type, String example) {
        return new Field<>(name, place, Presence.REQUIRED, type, example, FieldType.INVALID_FIELD);
    }
}

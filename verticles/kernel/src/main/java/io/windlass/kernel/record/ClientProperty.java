package io.windlass.kernel.record;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.PlainText;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.rule.CommandId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * One component of a record as clients see it.
 *
 * @param name in snake_case
 * @param about the annotation that describes the component
 * @param form the form of its value, or of the value in an {@code Optional}
 * @param isId whether it is a {@code CommandId}, whose field holds a text
 * @param isOptional whether it is an {@code Optional}
 * @param isOmitted whether answers leave it out if it is empty
 * @param otherwise the component's value if a request leaves it out; empty if it is required
 */
record ClientProperty(
        String name,
        Property about,
        ClientForm form,
        boolean isId,
        boolean isOptional,
        boolean isOmitted,
        Optional<Object> otherwise) {

    boolean isRequired() {
        return otherwise.isEmpty();
    }

    /** Its declaration in a request. */
    Field<Object> field(Field.Place place) {
        FieldType<Object> type = new PropertyType(this, place != Field.Place.BODY && !form.isText());
        return new Field<>(
                name,
                place,
                isRequired() ? Field.Presence.REQUIRED : Field.Presence.OPTIONAL,
                about.alternative() ? new FieldType.Alternative<>(type) : type,
                form.example(),
                missingCode());
    }

    private String missingCode() {
        return about.missingCode().isEmpty() ? about.code() : about.missingCode();
    }

    /** Its declaration in an answer. */
    Result.Member member() {
        Result.Member member = Result.Member.of(name, form.shape()).described(about.value());
        if (!isOptional) {
            return member;
        }
        return isOmitted ? member.sometimes() : member.orNull();
    }

    /** Converts a parsed field value to the component's type. */
    Object component(Object value) {
        return isId ? CommandId.of((String) value) : value;
    }

    /** Reads it as a member of the object {@code parent}; {@code raw} is null if it is missing. */
    Read<Object> read(String parent, Object raw) {
        String path = parent + "/" + name;
        if (raw != null) {
            return new PropertyType(this, false).read(path, raw);
        }
        return otherwise.map(Read::good).orElseGet(() -> Read.bad(missingCode(), path, path + " is required"));
    }

    /** The JSON Schema of its value, with its description. */
    Document schema() {
        return out -> {
            form.type().schema().write(out);
            if (!about.value().isEmpty()) {
                out.text("description", about.value());
            }
            if (form.isText()) {
                out.texts("examples", List.of(form.example()));
            }
        };
    }

    /** Writes its value into an answer. */
    void tell(Object value, DocumentWriter out) {
        if (!isOptional) {
            form.tell(name, value, out);
        } else if (((Optional<?>) value).isPresent()) {
            form.tell(name, ((Optional<?>) value).get(), out);
        } else if (!isOmitted) {
            out.absent(name);
        }
    }

    /**
     * Reads the value of the component.
     *
     * @param isPlain whether numbers and booleans arrive as strings, as in a path or query
     */
    private record PropertyType(ClientProperty property, boolean isPlain) implements FieldType<Object> {
        @Override
        public Read<Object> read(String name, Object raw) {
            return read(name, raw, property.form.type()::read);
        }

        @Override
        public Read<Object> sought(String name, Object raw) {
            return property.about.sought() ? read(name, raw, property.form.type()::sought) : read(name, raw);
        }

        @SuppressWarnings("ReferenceEquality")
        private Read<Object> read(String name, Object raw, BiFunction<String, Object, Read<Object>> reader) {
            if (property.isOptional && raw == NULL) {
                return Read.good(Optional.empty());
            }
            Object value = isPlain ? PlainText.raw(raw) : raw;
            Read<Object> read = reader.apply(name, value);
            return property.isOptional ? read.then(one -> Read.good(Optional.of(one))) : read;
        }

        @Override
        public Document schema() {
            return property.schema();
        }
    }
}

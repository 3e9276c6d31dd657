package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.windlass.base.check.Invariant;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Describes the fields of requests and single values of answers. */
final class FieldSchema {
    /** Parses numbers into the Java types that fields expect. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private FieldSchema() {}

    /** The schema of a field, with its example. */
    static ObjectNode of(Field<?> field) {
        return of(field.type(), field.example());
    }

    /** The schema of a type, with an example. */
    static ObjectNode of(FieldType<?> type, String example) {
        ObjectNode schema = tree(type);
        schema.putArray("examples").add(example(type, example));
        return schema;
    }

    /** The schema of a body with {@code fields}; {@code null} is not the same as missing. */
    static ObjectNode body(List<Field<?>> fields) {
        ObjectNode schema = Schemas.object().put("type", "object");
        ObjectNode properties = schema.putObject("properties");
        for (Field<?> field : fields) {
            properties.set(field.name(), of(field));
            if (isRequired(field)) {
                schema.withArray("required").add(field.name());
            }
        }
        return schema;
    }

    /** An example body with all {@code fields} that go together. */
    static ObjectNode example(List<Field<?>> fields) {
        ObjectNode example = Schemas.object();
        fields.stream()
                .filter(field -> !(field.type() instanceof FieldType.Alternative))
                .forEach(field -> example.set(field.name(), example(field.type(), field.example())));
        return example;
    }

    static boolean isRequired(Field<?> field) {
        return field.presence() == Field.Presence.REQUIRED;
    }

    /** Converts {@code example} to JSON: a string if the type accepts one and is not an integer. */
    static JsonNode example(FieldType<?> type, String example) {
        boolean isWhole = tree(type).path("type").asText().equals("integer");
        if (!isWhole && takes(type, example)) {
            return TextNode.valueOf(example);
        }
        try {
            Object raw = JSON.readValue(example, Object.class);
            Invariant.hold(takes(type, raw), "a type does not take its own example " + example);
            return JSON.readTree(example);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the example " + example, e);
        }
    }

    private static boolean takes(FieldType<?> type, Object raw) {
        return type.read("example", raw) instanceof Read.Good<?>;
    }

    private static ObjectNode tree(FieldType<?> type) {
        try {
            return JSON.readValue(JsonWriter.write(type.schema()).getBytes(), ObjectNode.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.kernel.field.Result;

/**
 * Describes the bodies of successful responses.
 *
 * <p>These schemas are open, unlike requests: a later version may add members, and generated
 * clients must still parse its responses.
 */
final class ResultSchema {
    private ResultSchema() {}

    /**
     * Returns the object schema of {@code result}.
     *
     * @param subject the name prefix for nested schemas
     * @param schemas collects the nested schemas
     */
    static ObjectNode of(Result result, String subject, Schemas schemas) {
        ObjectNode schema = Schemas.object().put("type", "object");
        ObjectNode properties = schema.putObject("properties");
        for (Result.Member member : result.members()) {
            properties.set(member.name(), member(member, subject, schemas));
            if (!member.presence().isOptional()) {
                schema.withArray("required").add(member.name());
            }
        }
        return schema;
    }

    /** An example of a typical body, without the rarely present members. */
    static ObjectNode example(Result result) {
        ObjectNode example = Schemas.object();
        for (Result.Member member : result.members()) {
            if (member.presence() == Result.Presence.SOMETIMES) {
                continue;
            }
            if (member.shape() instanceof Result.Value value) {
                example.set(member.name(), FieldSchema.example(value.type(), value.example()));
            } else if (member.shape() instanceof Result.One one) {
                example.set(member.name(), example(one.item()));
            } else if (member.shape() instanceof Result.Many many) {
                example.putArray(member.name()).add(example(many.item()));
            }
        }
        return example;
    }

    private static ObjectNode member(Result.Member member, String subject, Schemas schemas) {
        ObjectNode schema = shape(member, subject, schemas);
        if (!member.about().isEmpty() && !schema.has("$ref")) {
            schema.put("description", member.about());
        }
        return member.presence() == Result.Presence.NULLABLE ? orNull(schema) : schema;
    }

    private static ObjectNode orNull(ObjectNode schema) {
        if (!schema.has("type")) {
            ObjectNode either = Schemas.object();
            either.putArray("anyOf").add(schema).addObject().put("type", "null");
            return either;
        }
        String type = schema.get("type").textValue();
        ArrayNode types = schema.putArray("type");
        types.add(type).add("null");
        if (schema.has("enum")) {
            schema.withArray("enum").addNull();
        }
        return schema;
    }

    private static ObjectNode shape(Result.Member member, String subject, Schemas schemas) {
        if (member.shape() instanceof Result.Value value) {
            return FieldSchema.of(value.type(), value.example());
        }
        String name = subject + Names.singular(member.name());
        if (member.shape() instanceof Result.One one) {
            return schemas.reference(name, of(one.item(), name, schemas));
        }
        ObjectNode list = Schemas.object().put("type", "array");
        Result item = ((Result.Many) member.shape()).item();
        list.set("items", schemas.reference(name, of(item, name, schemas)));
        return list;
    }
}

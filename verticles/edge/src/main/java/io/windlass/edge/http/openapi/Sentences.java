package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Glossary;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Fills in missing descriptions of schema members from the owning feature's glossary. */
final class Sentences {
    private static final Glossary COMMON = Glossary.of("""
                    account_id: The account.
                    code: The reason, for programs; only items that were not executed have it.
                    detail: The error, for people.
                    errors: The fields that could not be read.
                    http_status: The status that the item alone would have been answered with.
                    idempotency_key: The id of the request: a retry gets the first answer.
                    next_cursor: The cursor of the next page; null at the end.
                    offset: The place of the message in its partition.
                    outcome: Whether anything was executed.
                    partition: The number of the partition.
                    pointer: The place of the field in the request (RFC 6901).
                    position: The position of the event in the log.
                    reason: The reason, for people.
                    replayed: Whether the id was used before, so that this is the first answer \
                    again.
                    reservation_id: The reservation.
                    results: The results, in the order of the items.
                    retry: The way to try again.
                    status: The outcome of the item.
                    """);

    private final Map<String, Glossary> byName = new HashMap<>();

    /** Assigns all schemas without an owner to {@code feature}. */
    void belong(ObjectNode schemas, Feature<?> feature) {
        schemas.fieldNames().forEachRemaining(name -> own(name, feature));
    }

    /** Assigns the schema or tag {@code name} to {@code feature}, unless it has an owner. */
    void own(String name, Feature<?> feature) {
        byName.putIfAbsent(name, feature instanceof DocumentedFeature<?> own ? own.glossary() : Glossary.EMPTY);
    }

    /** Completes the whole document. */
    void complete(ObjectNode root) {
        JsonNode schemas = root.path("components").path("schemas");
        schemas.properties().forEach(one -> complete(one.getKey(), one.getKey(), one.getValue()));
        for (JsonNode path : root.path("paths")) {
            for (JsonNode operation : path) {
                String tag = operation.path("tags").path(0).asText();
                String name = operation.path("operationId").asText();
                for (JsonNode body : operation.path("requestBody").path("content")) {
                    complete(tag, name, body.path("schema"));
                }
            }
        }
    }

    private void complete(String owner, String name, JsonNode schema) {
        for (Map.Entry<String, JsonNode> member : schema.path("properties").properties()) {
            ObjectNode about = (ObjectNode) member.getValue();
            if (!about.has("description") && !about.has("$ref")) {
                sentence(owner, name, member.getKey()).ifPresent(text -> about.put("description", text));
            }
            complete(owner, name, about);
        }
        schema.path("oneOf").forEach(kind -> complete(owner, name, kind));
        if (schema.has("items")) {
            complete(owner, name, schema.get("items"));
        }
    }

    private Optional<String> sentence(String owner, String name, String member) {
        return byName.getOrDefault(owner, Glossary.EMPTY).about(name, member).or(() -> COMMON.about(name, member));
    }
}

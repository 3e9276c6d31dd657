package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Glossary;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Fills in missing descriptions of members and parameters, and the details of routes, from the glossaries. */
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
                    ?consistency: How fresh the read is: session sees at least position, strong every acknowledged \
                    write, and eventual whatever the node has.
                    ?cursor: The next_cursor of the previous page.
                    ?if_match: The ETag that the document must still have.
                    ?position: The position of an earlier answer, which the read must see.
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
        // A route is unique in the document, and not every tag is a feature.
        Glossary routes = byName.values().stream().distinct().reduce(NodeGlossary.GLOSSARY, Glossary::and);
        for (Map.Entry<String, JsonNode> path : root.path("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                ObjectNode operation = (ObjectNode) method.getValue();
                String tag = operation.path("tags").path(0).asText();
                explain(tag, method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), operation, routes);
                String name = operation.path("operationId").asText();
                for (JsonNode body : operation.path("requestBody").path("content")) {
                    complete(tag, name, body.path("schema"));
                }
            }
        }
    }

    private void explain(String owner, String route, ObjectNode operation, Glossary routes) {
        String rights = operation.has("description")
                ? "\n\n" + operation.get("description").asText()
                : "";
        routes.about(route).ifPresent(text -> operation.put("description", text + rights));
        for (JsonNode parameter : operation.path("parameters")) {
            if (parameter.path("in").asText().equals("query")
                    && !parameter.path("schema").has("description")) {
                String name = "?" + parameter.path("name").asText();
                routes.about(route + name)
                        .or(() -> byName.getOrDefault(owner, Glossary.EMPTY).about(name))
                        .or(() -> COMMON.about(name))
                        .ifPresent(text -> ((ObjectNode) parameter).put("description", text));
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

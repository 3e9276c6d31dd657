package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.edge.request.ProblemKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The shared parts of all operations. */
final class Common {
    static final String POSITION = "Windlass-Position";
    static final String REPLAYED = "Idempotency-Replayed";
    private static final String RETRY_AFTER = "Retry-After";
    private static final String POSITION_PATTERN = "^[0-9]+:[0-9]+(,[0-9]+:[0-9]+)*$";

    /** Descriptions of a problem's string members. */
    private static final Map<String, String> TEXTS = new TreeMap<>(Map.of(
            "type", "The path of the page that documents the error code.",
            "title", "A human-readable summary of the error.",
            "detail", "A human-readable explanation of this occurrence.",
            "code", "The error code; later versions may add codes.",
            "instance", "The path of the affected resource.",
            "position", "The log position of the refusal.",
            "transaction_id", "The id of the transfer that was refused.",
            "available", "The funds available in the debited account.",
            "requested", "The requested amount."));

    private Common() {}

    static ObjectNode reference(String place, String name) {
        return Schemas.object().put("$ref", "#/components/" + place + "/" + name);
    }

    static void headers(ObjectNode headers) {
        headers.putObject(POSITION)
                .put(
                        "description",
                        "The newest position the answer depends on; of a batch the" + " highest of each partition.")
                .putObject("schema")
                .put("type", "string")
                .put("pattern", POSITION_PATTERN)
                .putArray("examples")
                .add("1:18");
        headers.putObject(REPLAYED)
                .put(
                        "description",
                        "Present and true if the idempotency key was used before:" + " this is the original response.")
                .putObject("schema")
                .putArray("enum")
                .add("true");
        headers.putObject(RETRY_AFTER)
                .put("description", "Seconds to wait before a retry.")
                .putObject("schema")
                .put("type", "integer")
                .put("minimum", 1);
    }

    /** The response of one status, with every code it can have. */
    static ObjectNode problem(List<ProblemKind> troubles) {
        String description = troubles.stream()
                .map(trouble -> "`" + trouble.code() + "`: " + trouble.title())
                .distinct()
                .collect(Collectors.joining("; "));
        ObjectNode response = Schemas.object().put("description", description);
        int status = troubles.get(0).status();
        if (status == 429 || status == 503) {
            response.putObject("headers").set(RETRY_AFTER, reference("headers", RETRY_AFTER));
        }
        response.putObject("content")
                .putObject("application/problem+json")
                .set("schema", reference("schemas", "Problem"));
        ArrayNode codes = response.putArray("x-windlass-codes");
        new TreeSet<>(troubles.stream().map(ProblemKind::code).toList()).forEach(codes::add);
        return response;
    }

    static void problem(ObjectNode schema) {
        schema.put("type", "object").put("description", "What went wrong (RFC 9457).");
        ObjectNode members = schema.putObject("properties");
        TEXTS.forEach((name, description) ->
                members.putObject(name).put("type", "string").put("description", description));
        members.putObject("status").put("type", "integer").put("description", "The status of the response.");
        members.putObject("version")
                .put("type", "integer")
                .put("format", "int64")
                .put("description", "The current version of the account.");
        members.putObject("leg").put("type", "integer").put("description", "The index of the leg that failed.");
        members.putObject("differs")
                .put("type", "array")
                .put("description", "The fields that differ from the first request with this id.")
                .putObject("items")
                .put("type", "string");
        words(members.putObject("outcome"), "not-executed", "rejected", "executed", "unknown");
        words(members.putObject("retry"), "never", "same-id", "new-id", "later");
        ObjectNode error = members.putObject("errors").put("type", "array").putObject("items");
        error.put("type", "object");
        ObjectNode parts = error.putObject("properties");
        parts.putObject("pointer").put("type", "string");
        parts.putObject("detail").put("type", "string");
        ArrayNode required = schema.putArray("required");
        List.of("type", "title", "status", "detail", "code", "outcome", "retry").forEach(required::add);
    }

    private static void words(ObjectNode schema, String... words) {
        ArrayNode all = schema.putArray("enum");
        List.of(words).forEach(all::add);
    }

    /** Adds a parameter to an operation, and returns it. */
    static ObjectNode parameter(ObjectNode operation, String name, String place) {
        return operation.withArray("parameters").addObject().put("name", name).put("in", place);
    }

    /** An operation takes a key, or none on a node without keys. */
    static ObjectNode secured(ObjectNode operation) {
        operation.putArray("security").add(Schemas.object()).addObject().putArray(OpenApi.KEY);
        return operation;
    }
}

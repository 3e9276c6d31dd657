package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.edge.request.KeyUse;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.ListTotals;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.partition.Freshness;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes one endpoint.
 *
 * @param feature the name of its feature
 * @param grant the grant that it usually needs
 * @param endpoint the endpoint
 * @param statuses the HTTP statuses of all problems of the feature
 * @param schemas collects the body schemas
 */
record Operation(String feature, String grant, Endpoint<?> endpoint, Set<Integer> statuses, Schemas schemas) {
    private static final String JSON = "application/json";
    private static final String LINES = "application/x-ndjson";
    private static final String EVENTS = "text/event-stream";
    private static final String MESSAGES =
            "Messages as they happen; a WebSocket at this path delivers the same objects.";
    private static final String TEXT = "text/plain";
    private static final String ROWS = "All rows, in order.";
    private static final String LINE_OF_RESULT =
            "A line for each line of the request, in its order; each is one of the results above.";

    /** As parameters of released lists, these would change the signatures of generated clients. */
    private static final Map<Field<?>, String> LIST_NOTES = Map.of(
            ListSearch.FIELD, " With search=TEXT, it has only the rows in which a word begins with that text.",
            ListTotals.FIELD, " With only=totals, it has the totals of all pages and no rows.");

    /** Problems of every endpoint. */
    private static final Set<Integer> ALWAYS = Set.of(400, 401, 403, 429, 500, 503);

    /** Problems that only requests with a body can have. */
    private static final Set<Integer> OF_BODIES = Set.of(413, 415);

    private static final Set<Integer> OF_READING = Set.of(404, 410);

    /** The binding of a key is a write. */
    private static final Set<Integer> OF_KEYS = Set.of(409, 422, 504, 507);

    /** Problems of the edge itself that no endpoint of a feature has. */
    private static final Set<Integer> OF_THE_EDGE = Set.of(405, 408, 414, 417, 426, 431);

    ObjectNode describe() {
        ObjectNode operation = Schemas.object();
        operation.put("operationId", Names.operation(endpoint)).put("summary", endpoint.summary());
        operation.put("x-windlass-number", endpoint.number());
        operation
                .put("description", "Scope: " + scopes() + ". Grant: " + grant + "." + keyNote() + listNotes())
                .put(OpenApi.GRANT, grant);
        operation.putArray("tags").add(feature);
        parameters(operation);
        body(operation);
        responses(operation.putObject("responses"));
        return Common.secured(operation);
    }

    /** As a parameter, the header would change the signatures of generated clients. */
    private String keyNote() {
        return KeyUse.of(endpoint).filter(use -> use.id().isEmpty()).isPresent()
                ? " With the header " + KeyUse.HEADER + ", a retry gets the first answer, and another request 422."
                : "";
    }

    private String listNotes() {
        return endpoint.fields().stream()
                .map(field -> LIST_NOTES.getOrDefault(field, ""))
                .collect(Collectors.joining());
    }

    private String scopes() {
        return endpoint.access().scopes().stream().map(Endpoint.Scope::word).collect(Collectors.joining(" or "));
    }

    private void parameters(ObjectNode operation) {
        for (Field<?> field : parameters().toList()) {
            Common.parameter(operation, field.name(), field.place() == Field.Place.PATH ? "path" : "query")
                    .put("required", FieldSchema.isRequired(field))
                    .set("schema", FieldSchema.of(field));
        }
        endpoint.fields().stream()
                .filter(LIST_NOTES::containsKey)
                .forEach(field -> operation
                        .withArrayProperty(Edition.ADDED_PARAMETERS)
                        .addObject()
                        .put("name", field.name())
                        .put("in", "query")
                        .set("schema", FieldSchema.of(field)));
        if (endpoint.id().isPresent()) {
            String same = "Supplies " + endpoint.id().get().name() + "; if both are sent, they must match.";
            header(operation, "Idempotency-Key", same).put("type", "string");
        }
        if (endpoint.verb() instanceof Verb.Batch<?> batch && batch.item().id().isPresent()) {
            String each = "Supplies " + batch.item().id().get().name() + " for the items without one.";
            header(operation, "Idempotency-Key", each).put("type", "string");
        }
        if (endpoint.fields().contains(Preconditions.IF_MATCH)) {
            String tags = "Alternative to if_match: the ETag that the document must still have, or * for any.";
            header(operation, "If-Match", tags).put("type", "string");
            String none = "With *, the write happens only if the document does not exist.";
            header(operation, "If-None-Match", none).put("type", "string");
        }
        if (Freshness.fields(endpoint).contains(Freshness.SEEN)) {
            String seen = "Alternative to " + Freshness.SEEN.name() + ": the position from an earlier answer.";
            header(operation, Freshness.HEADER, seen).setAll(FieldSchema.of(Freshness.SEEN));
        }
    }

    /** Adds an optional header; returns its empty schema for the caller to fill. */
    private static ObjectNode header(ObjectNode operation, String name, String description) {
        return Common.parameter(operation, name, "header")
                .put("required", false)
                .put("description", description)
                .putObject("schema");
    }

    /** The path and query fields; for a batch, the path fields of its items. */
    private Stream<Field<?>> parameters() {
        return endpoint.verb() instanceof Verb.Batch<?> batch
                ? batch.item().fields().stream().filter(f -> f.place() == Field.Place.PATH)
                : Freshness.fields(endpoint).stream()
                        .filter(f -> f.place() != Field.Place.BODY && !LIST_NOTES.containsKey(f));
    }

    private void body(ObjectNode operation) {
        if (!endpoint.method().hasBody()) {
            return;
        }
        if (endpoint.verb() instanceof Verb.Batch<?> batch) {
            batch(operation.putObject("requestBody"), batch);
            return;
        }
        List<Field<?>> fields = bodyFields(endpoint);
        if (!fields.isEmpty()) {
            ObjectNode body = operation.putObject("requestBody");
            body.put("required", fields.stream().anyMatch(FieldSchema::isRequired));
            ObjectNode json = body.putObject("content").putObject(JSON);
            json.set("schema", request(fields, "Request"));
            json.set("example", FieldSchema.example(fields));
        }
    }

    /** The schema of a request body; batch items share the schema of the single request. */
    private ObjectNode request(List<Field<?>> fields, String suffix) {
        String name = Names.operation(endpoint);
        return schemas.reference(
                name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1) + suffix, FieldSchema.body(fields));
    }

    private void batch(ObjectNode body, Verb.Batch<?> batch) {
        List<Field<?>> fields = bodyFields(batch.item());
        body.put("required", true);
        ObjectNode content = body.putObject("content");
        ObjectNode json = content.putObject(JSON);
        ObjectNode schema = json.putObject("schema").put("type", "object");
        ObjectNode list = schema.putObject("properties").putObject(batch.member());
        // Generators give the suffix Request to the object around the items.
        list.put("type", "array").set("items", request(fields, "Item"));
        schema.putArray("required").add(batch.member());
        json.putObject("example").putArray(batch.member()).add(FieldSchema.example(fields));
        ObjectNode lines = content.putObject(LINES);
        lines.putObject("schema")
                .put("type", "string")
                .put("description", "One item per line; results are streamed back line by line.");
        lines.put("example", FieldSchema.example(fields) + "\n");
    }

    private static List<Field<?>> bodyFields(Endpoint<?> endpoint) {
        return endpoint.fields().stream()
                .filter(field -> field.place() == Field.Place.BODY)
                .collect(Collectors.toList());
    }

    private void responses(ObjectNode responses) {
        List<Answer.Success> successes =
                endpoint.verb() instanceof Verb.Single<?> single ? single.successes() : List.of(Answer.Success.DONE);
        successes.forEach(kind -> success(responses.putObject(Integer.toString(kind.status())), kind));
        for (int status : statuses) {
            if (canHave(status)) {
                responses.set(Integer.toString(status), Common.reference("responses", feature + "-" + status));
            }
        }
    }

    private void success(ObjectNode success, Answer.Success kind) {
        success.put("description", kind.title());
        ObjectNode headers = success.putObject("headers");
        headers.set(Common.POSITION, Common.reference("headers", Common.POSITION));
        if (KeyUse.of(endpoint).isPresent()) {
            headers.set(Common.REPLAYED, Common.reference("headers", Common.REPLAYED));
        }
        content(success.putObject("content"));
    }

    private void content(ObjectNode content) {
        if (endpoint.verb() instanceof Verb.Converse<?> converse) {
            messages(content.putObject(EVENTS), converse.messages());
            return;
        }
        if (endpoint.verb() instanceof Verb.Watch<?> watch) {
            messages(content.putObject(EVENTS), watch.messages());
            return;
        }
        String type = endpoint.verb() instanceof Verb.Single<?> single
                ? single.result().mediaType()
                : JSON;
        boolean isRows = type.equals(LINES) || type.equals(TEXT);
        if (isRows) {
            // Generators take the return type from the first entry, and only some of them ask for JSON.
            content.putObject("*/*").putObject("schema").put("description", "A page or rows, as Accept selects.");
        }
        ObjectNode json = content.putObject(isRows ? JSON : type);
        if (isRows) {
            content.putObject(type).putObject("schema").put("type", "string").put("description", ROWS);
        }
        if (endpoint.verb() instanceof Verb.Batch<?> batch) {
            Result item = BatchResult.of(batch.item());
            describe(json, Result.of(Result.Member.of("results", Shapes.list(item))));
            ObjectNode lines = content.putObject(LINES);
            lines.putObject("schema").put("type", "string").put("description", LINE_OF_RESULT);
            lines.put("example", ResultSchema.example(item) + "\n");
        } else if (endpoint.verb() instanceof Verb.Single<?> single) {
            describe(json, single.result());
        }
    }

    private static void messages(ObjectNode events, List<Result> messages) {
        events.putObject("schema").put("type", "string").put("description", MESSAGES);
        events.put(
                "example",
                messages.stream()
                        .map(message -> "data: " + ResultSchema.example(message) + "\n\n")
                        .collect(Collectors.joining()));
    }

    private void describe(ObjectNode json, Result result) {
        json.set("schema", answer(result));
        json.set("example", ResultSchema.example(result));
    }

    /** Registers the response schema if this is a GET endpoint. */
    void nameWhatIsRead() {
        if (endpoint.method() == Endpoint.Method.GET && endpoint.verb() instanceof Verb.Single<?> single) {
            answer(single.result());
        }
    }

    /** The response schema; for GET, it is named after the resource. */
    private ObjectNode answer(Result result) {
        String subject = Names.subject(endpoint.path());
        boolean isReading = endpoint.method() == Endpoint.Method.GET;
        return schemas.reference(isReading ? subject : subject + "Answer", ResultSchema.of(result, subject, schemas));
    }

    private boolean canHave(int status) {
        if (status == Preconditions.Refusal.PRECONDITION_FAILED.status()) {
            return endpoint.fields().contains(Preconditions.IF_MATCH);
        }
        boolean hasBody = endpoint.method().hasBody();
        if (ALWAYS.contains(status) || (hasBody && OF_BODIES.contains(status))) {
            return true;
        }
        if (KeyUse.of(endpoint).isPresent() && OF_KEYS.contains(status)) {
            return true;
        }
        if (endpoint.verb() instanceof Verb.Submit<?> || endpoint.verb() instanceof Verb.Run<?>) {

            return !OF_THE_EDGE.contains(status);
        }
        boolean reads = endpoint.verb() instanceof Verb.Ask<?> || endpoint.verb() instanceof Verb.Watch<?>;
        return reads && OF_READING.contains(status);
    }
}

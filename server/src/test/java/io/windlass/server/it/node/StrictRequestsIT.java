package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Walks the request schemas of all endpoints: no member is ignored, and no PUT forgets unannounced.
 */
class StrictRequestsIT {
    private static final String MISSPELT = "misspelt_member";
    private static final int UUID_CHARS = 36;

    /** The numbers among the parameters whose description has no example. */
    private static final Set<String> UNTYPED = Set.of("limit", "seconds", "time", "start", "end", "step", "timeout");

    @TempDir
    private static Path data;

    private static RunningServer server;
    private static JsonNode document;

    /** An endpoint with a JSON body; its path has the examples of its parameters. */
    private record Operation(String method, String path, String summary, JsonNode schema, JsonNode example) {
        Got send(JsonNode body) {
            return server.client().send(method, path, "application/json", body.toString());
        }
    }

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(data).startReady();
        server.client().post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
        document = server.client().get("/openapi.json").expect(200).json();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void anUnknownMemberIsRefusedAtEveryDepth() {
        List<String> ignored = new ArrayList<>();
        int bodies = 0;
        for (Operation operation : operations()) {
            for (JsonNode body : misspelt(operation.schema, operation.example)) {
                bodies++;
                String answer = operation.send(body).body();
                if (!answer.contains(MISSPELT) || !answer.matches("(?s).*(unknown|invalid)-field.*")) {
                    ignored.add(operation.method + " " + operation.path + " " + body + ": " + answer);
                }
            }
        }
        assertEquals(List.of(), ignored);
        assertTrue(bodies > 50, "bodies: " + bodies);
    }

    @Test
    void aDeleteWithItsParametersInTheBodyIsRefusedAndDeletesNothing() {
        Client http = server.client();
        String messages = "/v1/topics/purged/messages";
        http.put("/v1/topics/purged", "{}").expect(201);
        http.post(messages, "{\"messages\":[{\"value\":\"a\"},{\"value\":\"b\"}]}")
                .expect(200);

        http.send("DELETE", messages, "application/json", "{\"partition\":0,\"before\":1}")
                .expect(400)
                .has("/code", "unknown-field");
        http.delete(messages + "?partition=0&before=1").expect(200);

        http.get("/v1/topics/purged/partitions/0/messages").has("/messages/0/value", "b");
    }

    @Test
    void aPutKeepsWhatItDoesNotNameOrSaysThatItReplaces() {
        List<String> forgetful = new ArrayList<>();
        for (Operation put : operations()) {
            if (put.method.equals("PUT") && !put.summary.matches("(?i).*replace.*")) {
                ObjectNode least = JsonNodeFactory.instance.objectNode();
                put.schema.path("required").forEach(name -> least.set(name.asText(), put.example.get(name.asText())));
                if (least.size() < put.example.size()) {
                    forgetful.addAll(forgotten(put, least));
                }
            }
        }
        assertEquals(List.of(), forgetful);
    }

    @Test
    void aNumberInAQueryMayHaveAnExponent() {
        List<String> differing = new ArrayList<>();
        int numbers = 0;
        for (Map.Entry<String, JsonNode> path : document.get("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                for (JsonNode parameter : method.getValue().path("parameters")) {
                    String name = parameter.path("name").asText();
                    String plain = parameter.at("/schema/examples/0").asText(UNTYPED.contains(name) ? "20" : "");
                    if (parameter.path("in").asText().equals("query")
                            && !name.equals("cursor")
                            && plain.matches("-?[0-9][-0-9.,]*")
                            && !plain.matches("[0-9]+-.*")) {
                        numbers++;
                        String target = filled(path.getKey(), method.getValue()) + query(method.getValue(), name);
                        differing.addAll(differing(method.getKey().toUpperCase(Locale.ROOT), target, plain));
                    }
                }
            }
        }
        assertEquals(List.of(), differing);
        assertTrue(numbers > 60, "numbers: " + numbers);
    }

    /** The notations of Java, Python and JavaScript that get another answer than {@code plain}. */
    private static List<String> differing(String method, String target, String plain) {
        // A removal answers differently the first time.
        server.client().send(method, target + plain, "application/json", "");
        Got expected = server.client().send(method, target + plain, "application/json", "");
        List<String> differing = new ArrayList<>();
        for (String notation : List.of("%.6E", "%.6e", "%.3f")) {
            String written = Stream.of(plain.split(",", -1))
                    .map(one -> String.format(Locale.ROOT, notation, new BigDecimal(one)))
                    .collect(Collectors.joining(","));
            Got got = server.client().send(method, target + written, "application/json", "");
            if (got.status() != expected.status()
                    || (got.status() == 400 && !got.body().equals(expected.body()))) {
                differing.add(target + written + ": " + got.status());
            }
        }
        return differing;
    }

    /** The examples of the required parameters, and the start of {@code last}. */
    private static String query(JsonNode operation, String last) {
        StringJoiner query = new StringJoiner("&", "?", "");
        for (JsonNode one : operation.path("parameters")) {
            String name = one.path("name").asText();
            boolean isNeeded = one.path("required").asBoolean() || name.equals("path");
            if (isNeeded && one.path("in").asText().equals("query") && !name.equals(last)) {
                query.add(name + "=" + one.at("/schema/examples/0").asText(name.equals("path") ? "/v1" : "1"));
            }
        }
        return query.add(last + "=").toString();
    }

    @Test
    void aLongListFitsItsRequestAndItsRefusalNamesTheBadItem() {
        List<String> faults = new ArrayList<>();
        int lists = 0;
        for (Operation operation : operations()) {
            for (Map.Entry<String, JsonNode> member :
                    operation.schema.path("properties").properties()) {
                JsonNode schema = resolved(member.getValue());
                if (schema.has("items") && operation.example.has(member.getKey())) {
                    lists++;
                    faults.addAll(faults(
                            operation, member.getKey(), schema.path("maxItems").asInt(1_000)));
                }
            }
        }
        assertEquals(List.of(), faults);
        assertTrue(lists > 25, "lists: " + lists);
    }

    /** Sends a full list whose ids are as long as a UUID, and whose last item is bad. */
    private static List<String> faults(Operation operation, String member, int count) {
        ObjectNode body = operation.example.deepCopy();
        JsonNode item = body.get(member).get(0);
        ArrayNode items = body.putArray(member);
        while (items.size() < count - 1) {
            items.add(item);
        }
        items.add(true);
        int texts = item.isObject()
                ? (int) item.valueStream().filter(JsonNode::isTextual).count()
                : 1;
        String padding = " ".repeat(count * texts * UUID_CHARS);
        Got got = server.client().send(operation.method, operation.path, "application/json", body + padding);
        boolean isNamed = got.status() == 200
                ? got.at("/results/" + (count - 1) + "/http_status").equals("400")
                : got.at("/errors/0/pointer").equals("/" + member + "/" + (count - 1));
        return isNamed
                ? List.of()
                : List.of(operation.path
                        + " "
                        + member
                        + ": "
                        + got.status()
                        + " "
                        + got.at("/detail")
                        + got.at("/errors/0/pointer"));
    }

    /** A PUT that creates for good refuses the second request, and so forgets nothing. */
    private static List<String> forgotten(Operation put, JsonNode least) {
        Got before = put.send(put.example);
        Got after = put.send(least);
        if (before.status() >= 300) {
            return List.of(put.path + " refuses its example: " + before.body());
        }
        return put.example
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> after.status() < 300
                        && after.json().has(name)
                        && !after.json().get(name).equals(before.json().get(name)))
                .map(name -> put.path + " forgets " + name)
                .toList();
    }

    /** Copies of a value, each with an unknown member in another of its objects. */
    private static List<JsonNode> misspelt(JsonNode reference, JsonNode given) {
        JsonNode schema = resolved(reference);
        JsonNode value = given.isMissingNode() ? schema.at("/examples/0") : given;
        List<JsonNode> all = new ArrayList<>();
        if (schema.has("items")) {
            for (JsonNode item : misspelt(schema.get("items"), value.path(0))) {
                ArrayNode copy =
                        value.isEmpty() ? JsonNodeFactory.instance.arrayNode().add(item) : value.deepCopy();
                copy.set(0, item);
                all.add(copy);
            }
        } else if (!schema.path("properties").isEmpty()) {
            ObjectNode object = value.isObject() ? (ObjectNode) value : JsonNodeFactory.instance.objectNode();
            all.add(object.deepCopy().put(MISSPELT, "1"));
            for (Map.Entry<String, JsonNode> member : schema.get("properties").properties()) {
                misspelt(member.getValue(), object.path(member.getKey()))
                        .forEach(inner -> all.add(object.deepCopy().set(member.getKey(), inner)));
            }
        }
        return all;
    }

    private static JsonNode resolved(JsonNode schema) {
        return schema.has("$ref") ? document.at(schema.get("$ref").asText().substring(1)) : schema;
    }

    private static List<Operation> operations() {
        List<Operation> all = new ArrayList<>();
        for (Map.Entry<String, JsonNode> path : document.get("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                JsonNode operation = method.getValue();
                JsonNode json = operation.at("/requestBody/content/application~1json");
                if (operation.has("x-windlass-number") && json.has("schema")) {
                    all.add(new Operation(
                            method.getKey().toUpperCase(Locale.ROOT),
                            filled(path.getKey(), operation),
                            operation.path("summary").asText(),
                            resolved(json.get("schema")),
                            json.path("example")));
                }
            }
        }
        return all;
    }

    private static String filled(String template, JsonNode operation) {
        String path = template;
        for (JsonNode parameter : operation.path("parameters")) {
            path = path.replace(
                    "{" + parameter.path("name").asText() + "}",
                    resolved(parameter.path("schema")).at("/examples/0").asText());
        }
        return path;
    }
}

package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.JsonSchema;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.ManualPages;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The description of the public interface, compared with the table it is made from. */
class OpenApiIT {
    private static final Pattern PARAMETER = Pattern.compile("\\{([^}]+)}");

    /** Numbers as fields take them. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    @TempDir
    private static Path data;

    private static RunningServer server;
    private static Client http;
    private static JsonNode document;

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(data).startReady();
        http = server.client();
        document = http.get("/openapi.json").expect(200).json();
        inline(document);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void theManualListsEveryRoute() throws IOException {
        StringBuilder page = new StringBuilder();
        for (JsonNode tag : document.get("tags")) {
            page.append("\n## " + tag.get("name").asText() + "\n\n| route | does |\n|---|---|\n");
            for (Map.Entry<String, JsonNode> path : document.get("paths").properties()) {
                path.getValue().properties().stream()
                        .filter(method -> method.getValue().at("/tags/0").equals(tag.get("name")))
                        .forEach(method -> page.append(routeRow(method.getKey(), path.getKey(), method.getValue())));
            }
        }
        ManualPages.assertGenerated("routes", "generated from `/openapi.json`.\n", page.toString());
    }

    private static String routeRow(String method, String path, JsonNode operation) {
        String summary = operation.get("summary").asText().replaceAll("[|*<]", "\\\\$0");
        return "| `" + method.toUpperCase(Locale.ROOT) + " " + path + "` | " + summary + " |\n";
    }

    @Test
    void everyEndpointIsDescribedOnce() {
        assertEquals("3.1.0", document.at("/openapi").asText());
        assertFalse(document.at("/info/title").asText().isEmpty());
        assertFalse(document.at("/info/version").asText().isEmpty());
        Set<String> described = new HashSet<>();
        Set<String> names = new HashSet<>();
        for (Map.Entry<String, JsonNode> path : document.at("/paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                String name = method.getValue().at("/operationId").asText();
                assertTrue(names.add(name), name + " names two operations");
                if (method.getValue().has("x-windlass-number")) {
                    described.add(method.getKey() + " " + path.getKey());
                }
            }
        }
        Set<String> declared = new HashSet<>();
        for (Endpoint<?> endpoint : endpoints()) {
            declared.add(method(endpoint) + " " + endpoint.path());
        }
        assertEquals(declared, described);
    }

    @Test
    void everyDetailOfARouteIsInTheDocument() {
        for (Feature<?> feature : Features.all()) {
            if (feature instanceof DocumentedFeature<?> documented) {
                documented.glossary().sentences().forEach(OpenApiIT::assertShown);
            }
        }
        assertTrue(document.at("/paths/~1v1~1cluster/get/description").asText().contains("switched_off"));
    }

    /** Checks a sentence whose key is a route, with or without a query parameter. */
    private static void assertShown(String key, String sentence) {
        String[] words = key.split("[ ?]", -1);
        if (key.contains(" /")) {
            JsonNode operation = document.get("paths").path(words[1]).path(words[0].toLowerCase(Locale.ROOT));
            JsonNode place = words.length == 2 ? operation : operation.path("parameters");
            assertTrue(place.findValuesAsText("description").stream().anyMatch(one -> one.startsWith(sentence)), key);
        }
    }

    @Test
    void onlyTheCompleteEditionDeclaresSearchesAndDecimalScores() {
        JsonNode complete = http.get("/openapi-complete.json").expect(200).json();
        String parameters = "/paths/~1v1~1accounts/get/parameters";
        String delta = "/components/schemas/PostLeaderboardScoresRequest/properties/delta/type";

        assertTrue(complete.at(parameters).findValuesAsText("name").contains("search"));
        assertFalse(document.at(parameters).findValuesAsText("name").contains("search"));
        assertEquals("number", complete.at(delta).asText());
        assertEquals("integer", document.at(delta).asText());
        for (String name : List.of("score", "delta", "lost_score")) {
            assertFalse(complete.findValues(name).toString().contains("integer"), name);
        }
    }

    @Test
    void pathsBesideTheEndpointsAreDescribed() {
        JsonNode paths = document.at("/paths");
        for (String path : List.of("/api/v1/query", "/api/v1/write", "/api/v2/silences", "/sandbox/checkout/{token}")) {
            assertTrue(paths.path(path).at("/post/summary").isTextual(), path);
        }
    }

    @Test
    void everyReferenceLeadsSomewhere() {
        int[] count = {0};
        walk(document, node -> {
            if (node.has("$ref")) {
                String target = node.get("$ref").asText();
                count[0]++;
                assertTrue(target.startsWith("#/"), target);
                assertFalse(document.at(target.substring(1)).isMissingNode(), target);
            }
        });
        assertTrue(count[0] > 50, "references: " + count[0]);
    }

    @Test
    void everyFieldIsDescribedWithAnExampleThatItTakes() {
        for (Endpoint<?> endpoint : endpoints()) {
            if (endpoint.verb() instanceof Verb.Batch<?> batch) {
                JsonNode json = json(endpoint);
                JsonNode example = json.at("/example/" + batch.member() + "/0");
                bodyFields(batch.item()).forEach(field -> takes(field, example));
                assertEquals(
                        "array",
                        json.at("/schema/properties/" + batch.member() + "/type")
                                .asText());
                continue;
            }
            for (Field<?> field : endpoint.fields()) {
                JsonNode schema = schema(endpoint, field);
                JsonNode example = schema.at("/examples/0");
                assertInstanceOf(Read.Good.class, read(field, example), field.name());
                if (schema.has("pattern")) {
                    String pattern = schema.get("pattern").asText();
                    assertTrue(example.asText().matches(pattern), pattern);
                }
            }
            bodyFields(endpoint).forEach(field -> takes(field, json(endpoint).at("/example")));
        }
    }

    @Test
    void everyAnswerIsDescribedWithAnExampleThatConforms() {
        for (Endpoint<?> endpoint : endpoints()) {
            if (endpoint.verb() instanceof Verb.Watch<?> || endpoint.verb() instanceof Verb.Converse<?>) {
                String events = "/responses/200/content/text~1event-stream/example";
                assertTrue(operation(endpoint).at(events).asText().startsWith("data: {"));
                continue;
            }
            boolean isNew = operation(endpoint).at("/responses/200").isMissingNode();
            JsonNode body = answer(operation(endpoint), isNew ? 201 : 200);
            assertFalse(body.at("/example").isEmpty(), endpoint.path());
            JsonSchema.check(endpoint.path(), body.at("/schema"), body.at("/example"));
        }
    }

    @Test
    void theAnswersOfANodeAreAsDescribed() {
        String account = "/v1/accounts/{account_id}";
        String opening = "{\"currency\":\"USD\",\"kind\":\"external\"}";
        described("put", account, http.put("/v1/accounts/out", opening).expect(201));
        described("put", account, http.put("/v1/accounts/out", opening).expect(200));
        String other = "{\"currency\":\"USD\",\"metadata\":{\"a\":\"b\"}}";
        described("put", account, http.put("/v1/accounts/in", other).expect(201));
        described("get", account, http.get("/v1/accounts/in"));
        String good = transfer("out", "in", "d-1");
        described("post", "/v1/transfers", http.post("/v1/transfers", good));
        described("get", account + "/balance", http.get("/v1/accounts/in/balance"));
        String bad = transfer("nobody", "in", "d-2");
        String batch = "{\"transfers\":[" + good + "," + bad + ",{\"amount\":7},[]]}";
        Got results = http.post("/v1/transfers/batch", batch).has("/results/0/replayed", "true");
        assertEquals(4, results.json().at("/results").size());
        described("post", "/v1/transfers/batch", results);
        String found = "/v1/transfers/{transaction_id}";
        described("get", found, http.get("/v1/transfers/d-1?from_account=out"));
        Got refused = http.get("/v1/transfers/d-2?from_account=nobody").has("/status", "REJECTED");
        described("get", found, refused);
        described("get", "/v1/audit/trial-balance", http.get("/v1/audit/trial-balance"));
        described("get", "/v1/currencies", http.get("/v1/currencies"));
    }

    @Test
    void everyParameterOfAPathIsDeclaredAndRequired() {
        for (Endpoint<?> endpoint : endpoints()) {
            Matcher names = PARAMETER.matcher(endpoint.path());
            while (names.find()) {
                JsonNode parameter = parameter(endpoint, names.group(1));
                assertEquals("path", parameter.at("/in").asText(), endpoint.path());
                assertTrue(parameter.at("/required").asBoolean(), endpoint.path());
            }
        }
    }

    @Test
    void everyCodeOfAProblemHasItsPage() {
        Set<String> codes = new HashSet<>();
        walk(document, node -> node.path("x-windlass-codes").forEach(c -> codes.add(c.asText())));
        for (Feature<?> feature : Features.all()) {
            feature.rejections().forEach(no -> assertTrue(codes.contains(no.code()), no.code()));
            OptionalParts.malformedCodes(feature).forEach(code -> assertTrue(codes.contains(code), code));
        }
        for (String code : codes) {
            http.get("/problems/" + code).expect(200).has("/code", code);
        }
    }

    @Test
    void theViewerComesFromTheNodeAndAsksNobodyElse() {
        Got page = http.get("/docs/api").expect(200);
        assertEquals("text/html; charset=utf-8", page.header("Content-Type"));
        assertTrue(page.header("Content-Security-Policy").contains("default-src 'none'"));
        assertFalse(page.body().contains("//"), page.body());
        Matcher assets =
                Pattern.compile("(?:src|href)=\"(/docs/assets/[^\"]+)\"").matcher(page.body());
        int count = 0;
        while (assets.find()) {
            Got asset = http.get(assets.group(1)).expect(200);
            boolean isStyle = assets.group(1).endsWith(".css");
            String type = isStyle ? "text/css; charset=utf-8" : "text/javascript; charset=utf-8";
            assertEquals(type, asset.header("Content-Type"));
            assertTrue(asset.header("Cache-Control").contains("immutable"));
            assertFalse(asset.body().isEmpty());
            count++;
        }
        assertEquals(2, count);
        http.get("/docs/assets/0.0.0/swagger-ui.css").expect(404);
        assertEquals(page.body(), http.get("/docs").expect(200).body());
    }

    @Test
    void theManualIsServedWithItsStyle() {
        Got contents = http.get("/docs/").expect(200);
        assertEquals("text/html; charset=utf-8", contents.header("Content-Type"));
        assertTrue(contents.body().contains("href=\"/docs/transfers\""), contents.body());
        String page = http.get("/docs/transfers").expect(200).body();
        assertTrue(page.contains("<h2 id=\"accounts\">"), page);
        assertTrue(page.contains("href=\"/console/manual.css\""), page);
        http.get("/console/manual.css").expect(200);
        assertFalse(contents.header("Content-Security-Policy").contains("unsafe"));
        assertEquals("application/json", http.get("/docs/search.json").header("Content-Type"));
        http.get("/docs/none").expect(404).has("/code", "not-found");
    }

    private static List<? extends Endpoint<?>> endpoints() {
        return Features.all().stream()
                .flatMap(feature -> feature.endpoints().stream())
                .toList();
    }

    private static List<Field<?>> bodyFields(Endpoint<?> endpoint) {
        return endpoint.fields().stream()
                .filter(field -> field.place() == Field.Place.BODY)
                .toList();
    }

    private static String method(Endpoint<?> endpoint) {
        return endpoint.method().name().toLowerCase(Locale.ROOT);
    }

    private static JsonNode operation(Endpoint<?> endpoint) {
        return document.at("/paths").path(endpoint.path()).path(method(endpoint));
    }

    private static JsonNode json(Endpoint<?> endpoint) {
        return operation(endpoint).at("/requestBody/content").path("application/json");
    }

    private static JsonNode answer(JsonNode operation, int status) {
        JsonNode content = operation.at("/responses/" + status + "/content");
        String json = "application/json";
        return content.path(content.has(json) ? json : "application/geo+json");
    }

    /** Fails unless an answer is as its endpoint describes it for its status. */
    private static void described(String method, String path, Got got) {
        JsonNode body = answer(document.at("/paths").path(path).path(method), got.status());
        JsonSchema.check(method + " " + path, body.at("/schema"), got.json());
    }

    private static String transfer(String from, String to, String id) {
        return "{\"from_account\":\""
                + from
                + "\",\"to_account\":\""
                + to
                + "\",\"amount\":\"5.00\",\"currency\":\"USD\",\"transaction_id\":\""
                + id
                + "\"}";
    }

    private static JsonNode parameter(Endpoint<?> endpoint, String name) {
        for (String list : List.of("parameters", "x-windlass-parameters")) {
            for (JsonNode parameter : operation(endpoint).path(list)) {
                if (parameter.at("/name").asText().equals(name)) {
                    return parameter;
                }
            }
        }
        throw new AssertionError(endpoint.path() + " has no parameter " + name);
    }

    private static JsonNode schema(Endpoint<?> endpoint, Field<?> field) {
        return field.place() == Field.Place.BODY
                ? json(endpoint).at("/schema/properties").path(field.name())
                : parameter(endpoint, field.name()).at("/schema");
    }

    private static void takes(Field<?> field, JsonNode example) {
        JsonNode value = example.path(field.name());
        if (field.type() instanceof FieldType.Alternative) {
            assertTrue(value.isMissingNode(), () -> field.name() + " conflicts with another member");
            return;
        }
        assertInstanceOf(Read.Good.class, read(field, value), field.name() + ": " + value);
    }

    private static Read<?> read(Field<?> field, JsonNode value) {
        return field.read(JSON.convertValue(value, Object.class));
    }

    /** Puts schemas in place of the references to them. */
    private static void inline(JsonNode node) {
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            String target = member.getValue().path("$ref").asText();
            if (target.startsWith("#/components/schemas/")) {
                ((ObjectNode) node).set(member.getKey(), document.at(target.substring(1)));
            }
        }
        node.forEach(OpenApiIT::inline);
    }

    private static void walk(JsonNode node, Consumer<JsonNode> visitor) {
        visitor.accept(node);
        for (Iterator<JsonNode> inner = node.elements(); inner.hasNext(); ) {
            walk(inner.next(), visitor);
        }
    }
}

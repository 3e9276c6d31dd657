package io.windlass.server.it.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.wire.Urls;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives a node every secret that its OpenAPI document has a field for, and stands in for all that it calls. */
final class Integrations implements AutoCloseable {
    private static final Pattern SECRET_NAME = Pattern.compile("secret|password|token|credential|(api|private)_key");
    private static final Pattern MARK = Pattern.compile("<(\\w+)>");

    /** The bodies without a schema that hold secrets. They are sealed whole, so some members stand for all. */
    private static final Map<String, String> FREE_FORM = Map.of(
            "/v1/receivers/{name}", """
            {"webhook":{"url":"http://HOST/<path>"},
             "pagerduty_configs":[{"routing_key":"<routing_key>","url":"http://HOST/page"}]}""",
            "/v1/alertmanager-config", """
            {"global":{"slack_api_url":"http://HOST/<slack>"},"route":{"receiver":"chat","group_wait":"0s"},
             "receivers":[{"name":"chat","slack_configs":[{"channel":"#ops"}]}]}""",
            "/v1/scrapes/{name}", """
            {"scrape_interval":"1s","basic_auth":{"username":"u","password":"<password>"},
             "static_configs":[{"targets":["HOST"]}]}""",
            "/v1/prometheus-config", """
            {"remote_write":[{"url":"http://HOST/write","authorization":{"credentials":"<credentials>"}}]}""");

    /** The other documents without a schema. A new one has to be named here or above. */
    private static final Set<String> WITHOUT_SECRETS = Set.of(
            "/v1/alert-rules/{name}",
            "/v1/alert-templates/{name}",
            "/v1/inhibitions/{name}",
            "/v1/retention",
            "/v1/routes/{name}",
            "/metrics/job/{group}",
            "/metrics/job@base64/{group}");

    /** The secrets that the node was given, by route and field. */
    final Map<String, String> given = new TreeMap<>();

    /** The secrets that the node has drawn and shown once. */
    final Map<String, String> drawn = new TreeMap<>();

    /** The answers to the requests that gave secrets, without the drawn ones. */
    final StringBuilder answers = new StringBuilder();

    /** The requests of the node, with their logins decoded. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    private final HttpServer server;

    Integrations() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
    }

    String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        String login = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        calls.add(String.join(
                "\n",
                exchange.getRequestURI().toString(),
                login.startsWith("Basic ") ? new String(Base64.getDecoder().decode(login.substring(6)), UTF_8) : login,
                String.valueOf(exchange.getRequestHeaders().getFirst("webhook-id")),
                String.valueOf(exchange.getRequestHeaders().getFirst("webhook-timestamp")),
                String.valueOf(exchange.getRequestHeaders().getFirst("webhook-signature")),
                new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
        byte[] body = "{\"decision\":\"approve\"}".getBytes(UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    /** Sends each request that gives or draws a secret. */
    void setUp(Client owner) {
        JsonNode document = owner.get("/openapi.json").json();
        Map<String, JsonNode> paths = new TreeMap<>();
        document.path("paths").properties().forEach(path -> paths.put(path.getKey(), path.getValue()));
        paths.forEach((path, methods) -> methods.properties().stream()
                .filter(one -> one.getValue().has("requestBody"))
                .forEach(one -> setUp(owner, document, one.getKey(), path, one.getValue())));
    }

    private void setUp(Client owner, JsonNode document, String method, String path, JsonNode operation) {
        DescribedRoute route = DescribedRoute.of(method, path, operation);
        JsonNode request = operation.at("/requestBody/content/application~1json");
        Map<String, JsonNode> fields = new TreeMap<>();
        find(document, request.path("schema"), "", fields);
        Map<String, JsonNode> shown = new TreeMap<>();
        operation
                .path("responses")
                .forEach(one -> find(document, one.at("/content/application~1json/schema"), "", shown));
        shown.keySet().removeIf(pointer -> !pointer.endsWith("secret"));
        String body;
        if (method.equals("put") && request.path("schema").isEmpty() && !WITHOUT_SECRETS.contains(path)) {
            assertTrue(FREE_FORM.containsKey(path), path + " has no schema: say whether it holds secrets");
            Matcher marks = MARK.matcher(FREE_FORM.get(path).replace("HOST", host()));
            body = marks.replaceAll(mark -> secret(path + " " + mark.group(1), 20));
        } else if (fields.isEmpty() && shown.isEmpty()) {
            return;
        } else {
            ObjectNode example = request.path("example").deepCopy();
            fields.forEach((pointer, schema) -> {
                JsonPointer place = JsonPointer.compile(pointer);
                example.withObject(place.head())
                        .put(place.last().getMatchingProperty(), value(path + " " + pointer, schema));
            });
            if (example.has("events")) {
                example.withArray("events").add("shop.opened");
            }
            body = example.toString();
        }
        Got answer = owner.send(
                route.method(), route.target(), "application/json", body, "Idempotency-Key", "key-of-" + path);
        assertTrue(answer.status() < 300, route + ": " + answer.body());
        String rest = answer.body();
        for (String pointer : shown.keySet()) {
            drawn.put(path + " " + pointer, answer.at(pointer));
            rest = rest.replace(answer.at(pointer), "");
        }
        answers.append(rest);
    }

    /** Collects the texts that are named like a secret, and the URLs that may have a login. */
    private static void find(JsonNode document, JsonNode named, String pointer, Map<String, JsonNode> found) {
        JsonNode schema =
                named.has("$ref") ? document.at(named.path("$ref").asText().substring(1)) : named;
        boolean isNamed = SECRET_NAME
                .matcher(pointer.substring(pointer.lastIndexOf('/') + 1))
                .find();
        if (takesLogin(schema) || (isNamed && schema.path("type").toString().contains("string"))) {
            found.put(pointer, schema);
        }
        schema.path("properties")
                .properties()
                .forEach(one -> find(document, one.getValue(), pointer + "/" + one.getKey(), found));
        if (schema.has("items")) {
            find(document, schema.get("items"), pointer + "/0", found);
        }
        for (String choice : List.of("oneOf", "anyOf", "allOf")) {
            schema.path(choice).forEach(one -> find(document, one, pointer, found));
        }
    }

    private static boolean takesLogin(JsonNode schema) {
        return schema.path("pattern").asText().contains(Urls.WITH_LOGIN);
    }

    /** The longest value that the field takes, since a sealed one is longer still. */
    private String value(String field, JsonNode schema) {
        String form = takesLogin(schema)
                ? "http://user:%s@" + host() + "/in"
                : schema.at("/examples/0").asText() + "%s";
        return form.formatted(secret(field, schema.path("maxLength").asInt(100) - form.length() + 2));
    }

    private String secret(String field, int length) {
        return given.computeIfAbsent(field, first -> ("hush" + given.size() + "z".repeat(length)).substring(0, length));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

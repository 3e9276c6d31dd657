package io.windlass.server.it.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/**
 * An operation of the OpenAPI document, with a request made of its examples.
 *
 * @param grant the right that it declares
 * @param number its number on the binary port; 0 if it has none
 * @param members the parameters and the body together, as the binary port takes them
 */
record DescribedRoute(String method, String target, String body, String grant, int number, ObjectNode members) {
    /** A poll would wait for the first, and the second needs a further grant. */
    private static final List<String> LEFT_OUT = List.of("wait_ms", "value_date");

    /** Every operation of {@code document}. */
    static List<DescribedRoute> of(JsonNode document) {
        List<DescribedRoute> routes = new ArrayList<>();
        for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
            path.getValue().properties().forEach(one -> routes.add(of(one.getKey(), path.getKey(), one.getValue())));
        }
        return routes;
    }

    static DescribedRoute of(String method, String path, JsonNode operation) {
        JsonNode example = operation.at("/requestBody/content/application~1json/example");
        ObjectNode members = example.isObject() ? example.deepCopy() : JsonNodeFactory.instance.objectNode();
        String filled = path;
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (JsonNode parameter : operation.path("parameters")) {
            String name = parameter.path("name").asText();
            String value = parameter.at("/schema/examples/0").asText("x");
            if (parameter.path("required").asBoolean()) {
                String encoded = URLEncoder.encode(value, UTF_8);
                members.put(name, value);
                filled = filled.replace("{" + name + "}", encoded);
                if (parameter.path("in").asText().equals("query")) {
                    query.add(name + "=" + encoded);
                }
            }
        }
        String body = example.isObject()
                ? ((ObjectNode) example.deepCopy()).without(LEFT_OUT).toString()
                : "";
        members.remove(LEFT_OUT);
        return new DescribedRoute(
                method.toUpperCase(Locale.ROOT),
                filled + query,
                body,
                operation.path("x-windlass-grant").asText(),
                operation.path("x-windlass-number").asInt(),
                members);
    }

    Got send(Client client) {
        return client.send(method, target, "application/json", body);
    }

    @Override
    public String toString() {
        return method + " " + target;
    }
}

package io.windlass.metrics.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.windlass.base.wire.Urls;
import java.util.Set;

/** Keeps the secrets of a configuration out of answers. */
public final class Secrets {
    /** The text that stands for a secret, as in Prometheus. */
    public static final String MASK = "<secret>";

    private static final String LOCKED = "{\"locked\":\"";
    private static final Set<String> SECRET =
            Set.of("password", "credentials", "bearer_token", "client_secret", "key", "secrets");

    /** Objects whose members the user names, and which queries show anyway. */
    private static final Set<String> LABELS = Set.of("labels", "external_labels");

    private Secrets() {}

    /** The JSON that stands for a sealed text which this node cannot open. */
    public static String locked(String reason) {
        return LOCKED + reason + "\"}";
    }

    public static boolean isLocked(String text) {
        return text.startsWith(LOCKED);
    }

    /** A copy of {@code tree} without the secrets of HTTP clients and the passwords of URLs. */
    public static JsonNode masked(JsonNode tree) {
        return masked(tree, false);
    }

    private static JsonNode masked(JsonNode node, boolean isSecret) {
        if (node.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            node.properties().forEach(one -> copy.set(one.getKey(), member(one.getKey(), one.getValue())));
            return copy;
        }
        if (node.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            node.forEach(item -> copy.add(masked(item, isSecret)));
            return copy;
        }
        if (isSecret && !node.asText("").isEmpty()) {
            return TextNode.valueOf(MASK);
        }
        return node.isTextual() ? TextNode.valueOf(Urls.masked(node.textValue())) : node;
    }

    private static JsonNode member(String name, JsonNode value) {
        return LABELS.contains(name) ? value : masked(value, SECRET.contains(name));
    }
}

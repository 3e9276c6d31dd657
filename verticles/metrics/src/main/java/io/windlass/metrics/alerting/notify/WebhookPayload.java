package io.windlass.metrics.alerting.notify;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.vertx.core.json.DecodeException;
import io.windlass.edge.json.StrictReader;
import io.windlass.metrics.alerting.template.TemplateLibrary.Fields;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The member {@code payload} of a webhook: a tree whose names and texts are templates. */
final class WebhookPayload {
    private static final int TEXTS_MAX = 500;
    private static final ObjectReader WHOLE = Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private WebhookPayload() {}

    static Optional<JsonNode> read(Section config, Defaults defaults) {
        if (!config.has("payload")) {
            return Optional.empty();
        }
        JsonNode payload = config.node().get("payload");
        List<String> texts = new ArrayList<>();
        mapped(
                payload,
                text -> {
                    texts.add(text);
                    return text;
                },
                TextNode::valueOf);
        if (texts.size() > TEXTS_MAX) {
            throw config.invalid("payload", "it may have " + TEXTS_MAX + " names and texts");
        }
        texts.forEach(text -> defaults.tried(config, "payload", text));
        return Optional.of(payload);
    }

    /** Expands the templates. As in Alertmanager, a result that is YAML or JSON becomes that value. */
    static JsonNode expanded(JsonNode payload, Fields fields) {
        return mapped(payload, fields::text, text -> {
            JsonNode value = json(text);
            return value.isTextual() ? yaml(text).orElse(value) : value;
        });
    }

    private static JsonNode mapped(JsonNode node, UnaryOperator<String> texts, Function<String, JsonNode> values) {
        if (node.isObject()) {
            ObjectNode object = Json.MAPPER.createObjectNode();
            node.properties()
                    .forEach(one -> object.set(texts.apply(one.getKey()), mapped(one.getValue(), texts, values)));
            return object;
        }
        if (node.isArray()) {
            ArrayNode array = Json.MAPPER.createArrayNode();
            node.forEach(item -> array.add(mapped(item, texts, values)));
            return array;
        }
        return node.isTextual() ? values.apply(texts.apply(node.textValue())) : node;
    }

    private static JsonNode json(String text) {
        try {
            JsonNode value = WHOLE.readTree(text);
            return value.isTextual() || value.isMissingNode() ? TextNode.valueOf(text) : value;
        } catch (JsonProcessingException plain) {
            return TextNode.valueOf(text);
        }
    }

    /** A list or an object, unless aliases have multiplied it. */
    private static Optional<JsonNode> yaml(String text) {
        try {
            return Optional.of(StrictReader.read("---\n" + text))
                    .filter(tree -> tree.isContainerNode() && tree.toString().length() <= 8 * text.length())
                    .map(tree -> mapped(tree, same -> same, WebhookPayload::json));
        } catch (DecodeException plain) {
            return Optional.empty();
        }
    }
}

package io.windlass.server.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;

/**
 * Compares two OpenAPI documents, and lists the changes that break a program written against the
 * older one. Requests may become more permissive and answers may gain members; texts are free.
 */
public final class ApiBreaks {
    private static final List<String> UPPER_BOUNDS = List.of("maximum", "maxLength", "maxItems", "maxProperties");
    private static final List<String> LOWER_BOUNDS = List.of("minimum", "minLength", "minItems");

    private final JsonNode released;
    private final JsonNode current;
    private final List<String> breaks = new ArrayList<>();

    /** The pairs of named schemas that were compared, since schemas may contain themselves. */
    private final Set<String> compared = new HashSet<>();

    private enum Direction {
        REQUEST,
        ANSWER
    }

    private ApiBreaks(JsonNode released, JsonNode current) {
        this.released = released;
        this.current = current;
    }

    /** The document that a release served. */
    public static JsonNode releasedDocument(Release release) throws IOException {
        String name = "/released/format-" + release.format() + "-openapi.json.gz";
        try (InputStream text = new GZIPInputStream(ApiBreaks.class.getResourceAsStream(name))) {
            return new ObjectMapper().readTree(text);
        }
    }

    /** Each break with its place; empty if there is none. */
    static List<String> between(JsonNode released, JsonNode current) {
        ApiBreaks all = new ApiBreaks(released, current);
        all.each(
                "",
                released.path("paths"),
                current.path("paths"),
                (path, old, now) -> all.each(path, old, now, all::operation));
        return all.breaks;
    }

    private interface Comparison {
        void compare(String place, JsonNode old, JsonNode now);
    }

    /** Compares each member of {@code old} with that of {@code now}, which must exist. */
    private void each(String place, JsonNode old, JsonNode now, Comparison comparison) {
        for (Map.Entry<String, JsonNode> member : old.properties()) {
            String inner = (place + " " + member.getKey()).strip();
            if (now.has(member.getKey())) {
                comparison.compare(inner, member.getValue(), now.get(member.getKey()));
            } else {
                breaks.add(inner + " is gone");
            }
        }
    }

    private void operation(String place, JsonNode old, JsonNode now) {
        same(place, "operationId", old, now);
        same(place, "x-windlass-number", old, now);
        parameters(place, old, now);
        JsonNode oldBody = old.path("requestBody");
        JsonNode body = now.path("requestBody");
        notRequiredAnew(place + " body", oldBody, body);
        content(place + " body", oldBody, body, Direction.REQUEST);
        each(place, old.path("responses"), now.path("responses"), this::response);
    }

    private void parameters(String place, JsonNode old, JsonNode now) {
        ObjectNode before = byName(old.path("parameters"));
        ObjectNode after = byName(now.path("parameters"));
        each(
                place,
                before,
                after,
                (inner, was, is) -> schema(inner, was.path("schema"), is.path("schema"), Direction.REQUEST));
        for (Map.Entry<String, JsonNode> one : after.properties()) {
            notRequiredAnew(place + " " + one.getKey(), before.path(one.getKey()), one.getValue());
        }
    }

    private static ObjectNode byName(JsonNode parameters) {
        ObjectNode named = JsonNodeFactory.instance.objectNode();
        parameters.forEach(
                one -> named.set(one.get("in").asText() + ":" + one.get("name").asText(), one));
        return named;
    }

    private void response(String place, JsonNode oldResponse, JsonNode response) {
        JsonNode old = resolve(released, oldResponse);
        JsonNode now = resolve(current, response);
        kept(place + " code", old.path("x-windlass-codes"), now.path("x-windlass-codes"));
        each(place, old.path("headers"), now.path("headers"), (header, was, is) -> {});
        content(place, old, now, Direction.ANSWER);
    }

    private void content(String place, JsonNode old, JsonNode now, Direction direction) {
        each(
                place,
                old.path("content"),
                now.path("content"),
                (type, was, is) -> schema(type, was.path("schema"), is.path("schema"), direction));
    }

    private void schema(String place, JsonNode oldSchema, JsonNode schema, Direction direction) {
        if (oldSchema.has("$ref")
                && schema.has("$ref")
                && !compared.add(direction + " " + oldSchema.get("$ref") + schema.get("$ref"))) {
            return;
        }
        JsonNode old = resolve(released, oldSchema);
        JsonNode now = resolve(current, schema);
        if (direction == Direction.REQUEST) {
            accepted(place, old, now);
        } else {
            answered(place, old, now);
        }
        Comparison inner = (at, was, is) -> schema(at, was, is, direction);
        each(place, old.path("properties"), now.path("properties"), inner);
        for (String part : List.of("items", "additionalProperties")) {
            if (old.path(part).isObject()) {
                inner.compare(place + " " + part, old.get(part), now.path(part));
            }
        }
        for (int i = 0; i < old.path("oneOf").size(); i++) {
            inner.compare(
                    place + " oneOf", old.get("oneOf").get(i), now.path("oneOf").path(i));
        }
    }

    /** Every value that was accepted still is. */
    private void accepted(String place, JsonNode old, JsonNode now) {
        kept(place + " type", old.path("type"), now.path("type"));
        if (now.has("enum")) {
            check(old.has("enum"), place + " takes listed values only");
            kept(place + " value", old.path("enum"), now.path("enum"));
        }
        if (now.has("pattern")) {
            // An alternative at the end matches more and nothing less.
            String alternatives = now.get("pattern").asText() + "|";
            check(alternatives.startsWith(old.path("pattern").asText() + "|"), place + " has another pattern");
        }
        UPPER_BOUNDS.forEach(bound -> notNarrower(place, bound, old, now, 1));
        LOWER_BOUNDS.forEach(bound -> notNarrower(place, bound, old, now, -1));
        for (String member : words(now.path("required"))) {
            check(words(old.path("required")).contains(member), place + " requires " + member);
        }
    }

    /** Checks that an answer keeps its type, format, required members and listed values. */
    private void answered(String place, JsonNode old, JsonNode now) {
        if (old.has("type")) {
            check(
                    now.has("type") && words(old.get("type")).containsAll(words(now.get("type"))),
                    place + " has another type");
        }
        same(place, "format", old, now);
        kept(place + " required", old.path("required"), now.path("required"));
        if (now.has("enum")) {
            kept(place + " value", old.path("enum"), now.path("enum"));
        }
    }

    private void notNarrower(String place, String bound, JsonNode old, JsonNode now, int outward) {
        if (now.has(bound)) {
            BigDecimal limit = now.get(bound).decimalValue();
            check(
                    old.has(bound)
                            && outward
                                            * limit.subtract(old.get(bound).decimalValue())
                                                    .signum()
                                    >= 0,
                    place + " has a narrower " + bound);
        }
    }

    private void notRequiredAnew(String place, JsonNode old, JsonNode now) {
        check(old.path("required").asBoolean() || !now.path("required").asBoolean(), place + " is required");
    }

    private void same(String place, String member, JsonNode old, JsonNode now) {
        check(!old.has(member) || old.get(member).equals(now.get(member)), place + " has another " + member);
    }

    private void kept(String place, JsonNode old, JsonNode now) {
        Set<String> left = words(now);
        words(old).forEach(word -> check(left.contains(word), place + " " + word + " is gone"));
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            breaks.add(otherwise);
        }
    }

    /** A single value, or the values of a list. */
    private static Set<String> words(JsonNode node) {
        Set<String> words = new TreeSet<>();
        if (node.isValueNode()) {
            words.add(node.asText());
        }
        node.forEach(item -> words.add(item.asText()));
        return words;
    }

    private static JsonNode resolve(JsonNode document, JsonNode node) {
        return node.has("$ref") ? document.at(node.get("$ref").asText().substring(1)) : node;
    }
}

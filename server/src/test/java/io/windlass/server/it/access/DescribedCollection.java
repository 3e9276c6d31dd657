package io.windlass.server.it.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A collection of the OpenAPI document: a path that an id follows, or at which a POST creates.
 *
 * @param path the path of its list
 * @param item the path of one of its items
 */
record DescribedCollection(JsonNode document, String path, String item) {
    private static final Set<String> ENDINGS = Set.of("close", "cancel", "void", "reverse");

    /** Every collection below {@code /v1}; the other paths have the shapes of other programs. */
    static List<DescribedCollection> of(JsonNode document) {
        Map<String, String> items = new TreeMap<>();
        List<String> paths = document.get("paths")
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(path -> path.startsWith("/v1/"))
                .toList();
        for (String path : paths) {
            for (int at = path.indexOf("/{"); at >= 0; at = path.indexOf("/{", at + 1)) {
                items.putIfAbsent(path.substring(0, at), path.substring(0, path.indexOf('}', at) + 1));
            }
        }
        for (String path : paths) {
            if (!path.endsWith("}")
                    && document.get("paths").get(path).at("/post/responses").has("201")) {
                items.putIfAbsent(path, path + "/{id}");
            }
        }
        List<DescribedCollection> all = new ArrayList<>();
        items.forEach((path, item) -> all.add(new DescribedCollection(document, path, item)));
        return all;
    }

    /** The abilities that the document does not describe. */
    List<String> gaps() {
        List<String> actions = document.get("paths")
                .propertyStream()
                .filter(one -> one.getValue().has("post") && one.getKey().startsWith(path + "/{"))
                .map(one -> one.getKey().substring(path.length()).replaceFirst("/[^/]*/?", ""))
                .toList();
        List<String> gaps = new ArrayList<>();
        if (!isPaged()) {
            gaps.add("list");
        }
        if (!has("get", item)) {
            gaps.add("read");
        }
        if (!has("put", edited())
                && !has("patch", item)
                && actions.stream()
                        .noneMatch(verb -> !ENDINGS.contains(verb) && isConditional("post", item + "/" + verb))) {
            gaps.add("change");
        }
        if (!has("delete", item) && actions.stream().noneMatch(ENDINGS::contains)) {
            gaps.add("end");
        }
        return gaps;
    }

    /** The path of the part of an item that people edit. */
    String edited() {
        return has("put", item + "/settings") ? item + "/settings" : item;
    }

    /** Whether a GET of the path takes a limit and a cursor, and needs no other parameter. */
    boolean isPaged() {
        List<JsonNode> query = operation("get", path)
                .path("parameters")
                .valueStream()
                .filter(one -> one.path("in").asText().equals("query"))
                .toList();
        return query.stream().noneMatch(one -> one.path("required").asBoolean())
                && query.stream()
                        .map(one -> one.path("name").asText())
                        .toList()
                        .containsAll(List.of("limit", "cursor"));
    }

    boolean has(String method, String at) {
        return !operation(method, at).isMissingNode();
    }

    private boolean isConditional(String method, String at) {
        return isConditional(operation(method, at));
    }

    static boolean isConditional(JsonNode operation) {
        return operation
                .path("parameters")
                .valueStream()
                .anyMatch(one -> one.path("name").asText().equals("If-Match"));
    }

    JsonNode operation(String method, String at) {
        return document.get("paths").path(at).path(method);
    }
}

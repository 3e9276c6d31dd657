package io.windlass.edge.client;

import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;

/**
 * The texts of a payment. A retry must have the same ones.
 *
 * @param description up to 200 characters, which statements show
 * @param metadata up to 16 strings
 */
public record Memo(String description, Map<String, String> metadata) {
    public Memo {
        metadata = Map.copyOf(metadata);
    }

    /** A description without metadata. */
    public Memo(String description) {
        this(description, Map.of());
    }

    JsonObject addTo(JsonObject request) {
        if (!description.isEmpty()) {
            request.put("description", description);
        }
        return metadata.isEmpty()
                ? request
                : request.put("metadata", new JsonObject(new TreeMap<String, Object>(metadata)));
    }
}

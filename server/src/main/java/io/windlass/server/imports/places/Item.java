package io.windlass.server.imports.places;

import io.vertx.core.json.JsonObject;

/**
 * A business read from a file.
 *
 * @param where its line, or its number among the GeoJSON features
 * @param business the request body; empty if the entry is unreadable
 * @param trouble the error message for the user; empty if the business was read
 */
record Item(String where, JsonObject business, String trouble) {
    static Item read(String where, JsonObject business) {
        return new Item(where, business, "");
    }

    static Item unreadable(String where, String trouble) {
        return new Item(where, new JsonObject(), trouble);
    }

    boolean isRead() {
        return trouble.isEmpty();
    }
}

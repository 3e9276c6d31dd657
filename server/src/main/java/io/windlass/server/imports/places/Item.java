package io.windlass.server.imports.places;

import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * An entry of a file.
 *
 * @param where its line, or its number among the features
 * @param business the request body; empty unless the entry was read
 * @param trouble what the user is told; empty if the whole business was read
 */
record Item(String where, Kind kind, JsonObject business, String trouble) {
    enum Kind {
        READ,
        /** It is no business, and no error. */
        SKIPPED,
        UNREADABLE
    }

    /** A business, without the members {@code leftOut}. */
    static Item read(String where, JsonObject business, List<String> leftOut) {
        String trouble =
                leftOut.isEmpty() ? "" : "taken without " + String.join(", ", leftOut) + ": too long or not valid";
        return new Item(where, Kind.READ, business, trouble);
    }

    static Item skipped(String where, String reason) {
        return new Item(where, Kind.SKIPPED, new JsonObject(), reason);
    }

    static Item unreadable(String where, String trouble) {
        return new Item(where, Kind.UNREADABLE, new JsonObject(), trouble);
    }

    boolean isRead() {
        return kind == Kind.READ;
    }
}

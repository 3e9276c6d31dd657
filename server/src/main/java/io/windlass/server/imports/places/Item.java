package io.windlass.server.imports.places;

import io.vertx.core.json.JsonObject;
import java.util.Map;

/**
 * An entry of a file.
 *
 * @param where its line, or its number among the features
 * @param source the entry as the file has it
 * @param trouble the reason why it was not read
 * @param business the request body
 * @param leftOut the reason for each optional member that the business lacks
 */
record Item(
        String where,
        JsonObject source,
        Entry entry,
        Kind kind,
        String trouble,
        JsonObject business,
        Map<String, String> leftOut) {
    enum Kind {
        READ,
        /** It is no business, and no error. */
        SKIPPED,
        UNREADABLE
    }

    Item skipped(String reason) {
        return new Item(where, source, entry, Kind.SKIPPED, reason, business, leftOut);
    }

    Item unreadable(String reason) {
        return new Item(where, source, entry, Kind.UNREADABLE, reason, business, leftOut);
    }

    /** Whether a business that was read is at 0,0, which files write for unknown coordinates. */
    boolean isAtZeroZero() {
        return business.getDouble("latitude") == 0 && business.getDouble("longitude") == 0;
    }

    boolean isRead() {
        return kind == Kind.READ;
    }
}

package io.windlass.server.imports.places;

import io.vertx.core.json.JsonObject;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Finds the entries of a file that would overwrite an earlier one. */
final class Repeats {
    private static final int PLACES = 7;

    private final Map<Id128, Earlier> seen = new HashMap<>();

    private record Earlier(String where, Id128 content) {}

    /** Returns the item itself; or, for a repeated id, a skipped or an unreadable one. */
    Item checked(Item item) {
        if (!item.isRead()) {
            return item;
        }
        JsonObject business = item.business();
        Earlier own = new Earlier(item.where(), hash(business.encode()));
        Earlier earlier = seen.putIfAbsent(hash(identity(business)), own);
        if (earlier == null) {
            return item;
        }
        if (earlier.content.equals(own.content)) {
            return item.skipped("the same as " + earlier.where);
        }
        String shared = business.containsKey("business_id")
                ? "the id " + business.getString("business_id")
                : "name, coordinates and address";
        return item.unreadable("shares " + shared + " with " + earlier.where + ": give each an id of its own");
    }

    /** The id, or what the node derives one from. */
    private static String identity(JsonObject business) {
        return business.containsKey("business_id")
                ? business.getString("business_id")
                : String.join(
                        "\n",
                        business.getString("name", ""),
                        degrees(business.getValue("latitude")),
                        degrees(business.getValue("longitude")),
                        business.getString("address", ""));
    }

    private static String degrees(Object value) {
        return BigDecimal.valueOf(((Number) value).doubleValue())
                .setScale(PLACES, RoundingMode.HALF_EVEN)
                .toString();
    }

    private static Id128 hash(String text) {
        return Hashes.sha256Of128(text.getBytes(StandardCharsets.UTF_8));
    }
}

package io.windlass.features.friends;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Timestamps;
import io.windlass.features.friends.state.Sighting;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.util.List;
import java.util.Locale;

/** The messages to clients about their friends. */
final class FriendMessages {
    /** The field with the distance between friend and user, in metres. */
    static final String DISTANCE = "distance_m";

    private static final int DEGREE_PLACES = 7;
    private static final int DISTANCE_PLACES = 1;

    private FriendMessages() {}

    /**
     * A nearby friend.
     *
     * @param tenths the distance in tenths of a metre
     */
    record Near(Sighting sighting, long tenths) implements Document {
        @Override
        public void write(DocumentWriter out) {
            members(sighting, out);
            out.decimal(DISTANCE, tenths, DISTANCE_PLACES);
        }
    }

    /** A friend has moved; {@link #DISTANCE} is added for each client. */
    record Moved(Sighting sighting) implements Document {
        @Override
        public void write(DocumentWriter out) {
            out.text("op", "moved");
            members(sighting, out);
        }
    }

    /** All friends who are near. */
    record Snapshot(List<Near> friends) implements Document {
        @Override
        public void write(DocumentWriter out) {
            out.text("op", "snapshot");
            out.list("friends", friends);
        }
    }

    /** A friend is not near any more. */
    static Document left(String user, NearFriend.Reason reason) {
        return out -> {
            out.text("op", "left");
            out.text("user", user);
            out.text("reason", reason.name().toLowerCase(Locale.ROOT));
        };
    }

    /** The node has given up a location of the client's own user. */
    static Document lost(Sighting own) {
        return out -> {
            out.text("op", "error");
            out.text("code", "outcome-unknown");
            out.text("field", "time");
            out.text(
                    "detail",
                    "no leader has confirmed the location of " + Timestamps.format(own.timeNanos())
                            + ": send it again");
        };
    }

    private static void members(Sighting sighting, DocumentWriter out) {
        Coordinates place = sighting.place();
        out.text("user", sighting.user());
        out.decimal("latitude", place.latitudeUnits(), DEGREE_PLACES);
        out.decimal("longitude", place.longitudeUnits(), DEGREE_PLACES);
        out.text("updated_at", Timestamps.format(sighting.timeNanos()));
    }
}

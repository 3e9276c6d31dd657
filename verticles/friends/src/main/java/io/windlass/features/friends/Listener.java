package io.windlass.features.friends;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.signal.DeskAddress;
import java.util.Optional;

/**
 * A client's subscription to the locations of a user's friends.
 *
 * @param desk the desk that serves the client
 * @param client the client's session number at that desk
 * @param user the key of the client's user
 * @param reach the subscribed area; empty while the user's location is unknown
 */
record Listener(DeskAddress desk, int client, Id128 user, Optional<SubscribedArea> reach) {
    /** Whether {@code place} is in the subscribed area. */
    boolean hears(Coordinates place) {
        return reach.isPresent() && reach.get().has(place);
    }
}

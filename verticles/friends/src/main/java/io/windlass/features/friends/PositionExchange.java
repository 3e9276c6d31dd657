package io.windlass.features.friends;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Id128;
import io.windlass.features.friends.state.Shown;
import io.windlass.features.friends.state.Sighting;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.spi.locations.Positions;
import io.windlass.kernel.spi.locations.Trails;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Publishes the locations of a partition's users to an external engine, and subscribes there to the
 * users that clients watch. Used on the partition's loop.
 */
final class PositionExchange {
    /** The number of subscriptions checked per turn for remaining watchers. */
    private static final int LOOKS = 100;

    private final Positions positions;
    private final Positions.Following following;
    private final Function<Shown, Optional<UserId>> names;
    private final Map<Id128, Trails.Thing> wanted = new LinkedHashMap<>();

    /**
     * Creates an exchange without subscriptions.
     *
     * @param names resolves the id of a shown user; empty for users of other partitions
     */
    PositionExchange(Positions positions, Function<Shown, Optional<UserId>> names) {
        this.positions = positions;
        this.following = positions.open();
        this.names = names;
    }

    /** Publishes a user's location, valid until {@code endNanos}. */
    void tell(Trails.Thing user, Trails.Location step, long endNanos) {
        positions.tell(user, step, endNanos);
    }

    /** Removes a user's location. */
    void erase(UserId id) {
        positions.erase(new Trails.Thing(id.key(), id.tenant(), id.userId()));
    }

    /** Whether the stored location of a wanted user is about to arrive. */
    boolean isLoading(Id128 user) {
        return following.isLoading(user);
    }

    /** Subscribes to the shown user, unless already subscribed. */
    void want(Shown shown) {
        if (following.isThere() && !wanted.containsKey(shown.user())) {
            names.apply(shown)
                    .map(id -> new Trails.Thing(id.key(), id.tenant(), id.userId()))
                    .ifPresent(user -> {
                        wanted.put(user.key(), user);
                        following.add(user);
                    });
        }
    }

    /**
     * Passes received locations to {@code reader} and cancels unused subscriptions.
     *
     * @param isWanted whether any client still watches a user
     */
    void turn(Predicate<Id128> isWanted, BiConsumer<Id128, Sighting> reader) {
        following.take((user, step) -> {
            Coordinates place = Coordinates.ofPacked(step.place());
            reader.accept(user.key(), new Sighting(user.name(), place, step.timeNanos()));
        });
        for (int looks = Math.min(LOOKS, wanted.size()); looks > 0; looks--) {
            Iterator<Trails.Thing> oldest = wanted.values().iterator();
            Trails.Thing user = oldest.next();
            oldest.remove();
            if (isWanted.test(user.key())) {
                wanted.put(user.key(), user);
            } else {
                following.remove(user);
            }
        }
    }

    /** Cancels all subscriptions when this node stops leading the partition. */
    void end() {
        following.close();
    }
}

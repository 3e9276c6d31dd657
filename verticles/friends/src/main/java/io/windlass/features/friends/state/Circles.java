package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;
import java.util.Collection;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The committed friendships of a partition, as a graph of who sees whom. Users are identified by a
 * hash of tenant and id. Used on the partition's loop.
 */
public interface Circles {
    /** Returns one edge per friend of {@code user}, who belongs to this partition. */
    Collection<Shown> shownTo(Id128 user);

    /** Returns one edge per local user shown to {@code friend}, who may belong to any partition. */
    Collection<Shown> seenBy(Id128 friend);

    /** Returns the edge that shows the local {@code user} to {@code friend}. */
    Optional<Shown> find(Id128 user, Id128 friend);

    /** Sets the listener that is called with user and friend when their friendship changes. */
    void whenChanged(BiConsumer<Id128, Id128> listener);
}

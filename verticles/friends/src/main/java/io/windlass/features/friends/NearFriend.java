package io.windlass.features.friends;

import io.windlass.features.friends.state.Sighting;
import io.windlass.kernel.signal.SharedMessage;

/** A session's state for one friend. Used on the client's event loop. */
final class NearFriend {
    private final String name;
    private int partition;
    private Sighting sighting;
    private SharedMessage message;
    private Reason reason = Reason.FAR;
    private boolean isShown;
    private boolean isGone;
    private boolean isChanged;

    /** Why a friend is not shown any more. */
    enum Reason {
        /** The friend is outside the client's radius. */
        FAR,
        /** The friend has not sent a location for too long. */
        INACTIVE,
        /** The friend has stopped sharing locations with this user. */
        GHOST
    }

    NearFriend(int partition, Sighting sighting, SharedMessage message) {
        this.name = sighting.user();
        this.partition = partition;
        this.sighting = sighting;
        this.message = message;
    }

    String name() {
        return name;
    }

    /** The partition that publishes this friend's locations. */
    int partition() {
        return partition;
    }

    void partition(int index) {
        partition = index;
    }

    Sighting sighting() {
        return sighting;
    }

    /** The latest {@code moved} message, without the per-client distance. */
    SharedMessage message() {
        return message;
    }

    /** The reason passed to {@link #gone}. */
    Reason reason() {
        return reason;
    }

    void seen(Sighting newest, SharedMessage newestMessage) {
        sighting = newest;
        message = newestMessage;
        isGone = false;
    }

    /** Marks the friend for removal at the next push. */
    void gone(Reason why) {
        reason = why;
        isGone = true;
    }

    boolean isGone() {
        return isGone;
    }

    /** Whether the last message to the client showed this friend as nearby. */
    boolean isShown() {
        return isShown;
    }

    void shown(boolean isShownNow) {
        isShown = isShownNow;
    }

    /** Marks the friend as changed; returns false if already marked. */
    boolean change() {
        boolean isNew = !isChanged;
        isChanged = true;
        return isNew;
    }

    /** Clears the mark set by {@link #change}. */
    void settled() {
        isChanged = false;
    }
}

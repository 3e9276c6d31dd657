package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;

/**
 * One direction of a friendship: a user's position is shown to a friend.
 *
 * @param user the key of the user being shown
 * @param friend the key of the viewer
 * @param precision the precision granted to the viewer
 * @param endNanos the expiry, in nanoseconds since 1970; {@link Long#MAX_VALUE} for never
 * @param ownEndNanos the user's own expiry, where that is earlier
 */
public record Shown(Id128 user, Id128 friend, Precision precision, long endNanos, long ownEndNanos) {
    /** The time until which the user is shown. */
    public long untilNanos() {
        return Math.min(endNanos, ownEndNanos);
    }

    /** Whether the location is shared at {@code nowNanos}. */
    public boolean isOpen(long nowNanos) {
        return precision != Precision.OFF && nowNanos < untilNanos();
    }

    /** Reduces a sighting to the precision granted to the friend. */
    public Sighting of(Sighting exact) {
        return precision == Precision.COARSE ? exact.coarse() : exact;
    }
}

package io.windlass.features.friends;

import java.time.Duration;

/**
 * The timing settings of live locations.
 *
 * @param inactiveNanos the time without an update after which a friend disappears
 * @param pauseNanos the minimum interval between pushes to a client; 0 for none
 */
public record LiveRules(long inactiveNanos, long pauseNanos) {
    /** The defaults: inactive after ten minutes, and no delay between pushes. */
    public static final LiveRules USUAL = new LiveRules(Duration.ofMinutes(10).toNanos(), 0);
}

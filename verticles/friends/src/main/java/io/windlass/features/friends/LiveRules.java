package io.windlass.features.friends;

import java.time.Duration;

/**
 * The timing settings of live locations.
 *
 * @param inactiveNanos the time without an update after which a friend disappears
 * @param pauseNanos the minimum interval between pushes to a client; 0 for none
 * @param historyDays the retention of the location history
 */
public record LiveRules(long inactiveNanos, long pauseNanos, int historyDays) {
    private static final int USUAL_DAYS = 30;

    /** The defaults: inactive after ten minutes, and no delay between pushes. */
    public static final LiveRules USUAL = new LiveRules(Duration.ofMinutes(10).toNanos(), 0, USUAL_DAYS);

    /** The lifetime of an erasure's tombstone. It outlasts the history's daily files, and the buffers of phones. */
    long erasureNanos() {
        return Duration.ofDays(Math.max(USUAL_DAYS, historyDays) + 2L).toNanos();
    }
}

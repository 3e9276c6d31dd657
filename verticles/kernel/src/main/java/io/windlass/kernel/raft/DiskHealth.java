package io.windlass.kernel.raft;

import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.DiskPressure;

/**
 * Rates the disk of a member, so that one with a full, slow or damaged disk leaves the lead to another. Each
 * member broadcasts its strain with its time, see {@link Clocks}: 0 for a sound disk, and more for a worse one.
 *
 * <p>Used on the Raft loop.
 */
final class DiskHealth {
    private static final long SLOW_SYNC_NANOS = 100_000_000L;

    /** The total of consecutive slow syncs that makes a disk slow. A single stall counts half of it at most. */
    private static final long SLOW_RUN_NANOS = 1_500_000_000L;

    /** A disk stays slow for this long, so that the lead does not move back and forth. */
    private static final long PROBATION_NANOS = 10_000_000_000L;

    private final Clock clock;
    private long slowRunNanos;
    private long slowUntilNanos;
    private int fullness;
    private boolean isDamaged;

    DiskHealth(Clock clock) {
        this.clock = clock;
        this.slowUntilNanos = clock.monotonicNanos();
    }

    void synced(long nanos) {
        slowRunNanos = nanos < SLOW_SYNC_NANOS ? 0 : slowRunNanos + Math.min(nanos, SLOW_RUN_NANOS / 2);
        if (slowRunNanos >= SLOW_RUN_NANOS) {
            slowUntilNanos = clock.monotonicNanos() + PROBATION_NANOS;
        }
    }

    void space(boolean hasLogRoom, DiskPressure pressure) {
        fullness = switch (hasLogRoom ? pressure : DiskPressure.CRITICAL) {
            case NONE -> 0;
            case LOW -> 2;
            case HIGH -> 4;
            case CRITICAL -> 6;
        };
    }

    void damaged(boolean isSo) {
        isDamaged = isSo;
    }

    /** A slow or damaged disk is better than one that refuses some writes. */
    int strain() {
        return fullness + (isDamaged || clock.monotonicNanos() - slowUntilNanos < 0 ? 1 : 0);
    }
}

package io.windlass.server.replica;

import io.windlass.base.retry.Backoff;
import java.time.Duration;

/**
 * Exponential backoff for restarting a failed partition, from one second up to a minute. It resets
 * after some minutes without a failure. Used on the partition's loop.
 */
public final class Restarts {
    static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(PAUSE.toMillis(), 60_000);

    /** A partition that ran for this time starts with the shortest pause again. */
    static final Duration STEADY = Duration.ofMinutes(5);

    /** The longest pause while a disk is full or fails, since it may be back at any time. */
    private static final Duration DISK_PAUSE = Duration.ofSeconds(8);

    /** The consecutive disk errors that count as damage, such as a sector that cannot be read. */
    private static final int DISK_ERRORS_MAX = 5;

    private int diskErrors;
    private int failures;
    private long recoveredNanos;
    private boolean isRunning;

    /** Records a recovery at the monotonic time {@code nowNanos}. */
    void recovered(long nowNanos) {
        recoveredNanos = nowNanos;
        isRunning = true;
    }

    /** Records a failure at the monotonic time {@code nowNanos} and returns the restart delay. */
    public Duration failed(long nowNanos) {
        if (isRunning && nowNanos - recoveredNanos >= STEADY.toNanos()) {
            failures = 0;
        }
        isRunning = false;
        return Duration.ofMillis(BACKOFF.millis(++failures));
    }

    /** Like {@link #failed(long)}, for a replica. */
    Duration failed(long nowNanos, PartitionFailure failure, boolean isDamage) {
        Duration pause = failed(nowNanos);
        if (isDamage) {
            diskErrors = DISK_ERRORS_MAX;
            return pause;
        }
        diskErrors = failure.isOfDisk() ? diskErrors + 1 : 0;
        return (failure.isOfDisk() || failure.isOutOfSpace()) && pause.compareTo(DISK_PAUSE) > 0 ? DISK_PAUSE : pause;
    }

    /** Records that the replica works with its files, or has new ones. */
    void cured() {
        diskErrors = 0;
    }

    /** Whether another start from the same files would fail too. */
    boolean isBroken() {
        return diskErrors >= DISK_ERRORS_MAX;
    }
}

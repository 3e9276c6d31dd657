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
}

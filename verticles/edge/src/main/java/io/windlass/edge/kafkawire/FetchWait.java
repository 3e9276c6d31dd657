package io.windlass.edge.kafkawire;

import java.util.OptionalLong;

/**
 * Shortens the wait of a connection's fetches while its consumer has a backlog.
 *
 * <p>Kafka's Java consumer sends one fetch at a time, and leaves out the partitions of which it
 * still holds messages. If the others are empty, the full wait would delay each part of the backlog
 * by {@code fetch.max.wait.ms}. So a fetch waits no longer than the time since the last answer that
 * left messages behind. The waits double, and reach the full length after about ten fetches.
 */
final class FetchWait {
    private static final long NANOS_MIN = 1_000_000;

    private OptionalLong backlogNanos = OptionalLong.empty();

    /** Records that an answer left messages behind. */
    void sawBacklog(long nowNanos) {
        backlogNanos = OptionalLong.of(nowNanos);
    }

    /** Returns the wait of a fetch, which is at most {@code allowedNanos}. */
    long nanos(long allowedNanos, long nowNanos) {
        if (backlogNanos.isEmpty()) {
            return allowedNanos;
        }
        return Math.min(allowedNanos, Math.max(NANOS_MIN, nowNanos - backlogNanos.getAsLong()));
    }
}

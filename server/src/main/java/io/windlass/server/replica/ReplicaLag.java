package io.windlass.server.replica;

import io.windlass.edge.node.hosting.PartitionVerticle;

/** Measures replica lag as the time that a read barrier takes to complete. Any thread. */
final class ReplicaLag {
    private static final double NANOS_PER_SECOND = 1e9;

    /** The timeout of a measurement, which a stopping partition may never complete. */
    private static final long PATIENCE_NANOS = 30_000_000_000L;

    private boolean isAsking;
    private long askedNanos;
    private boolean isBehind;
    private long behindSinceNanos;
    private double lastSeconds;

    /** Starts a measurement, unless one is pending. */
    void measure(PartitionVerticle partition) {
        long now = System.nanoTime();
        if (begins(now)) {
            partition.confirm(isAllHere -> ended(now, isAllHere));
        }
    }

    /**
     * The last measured lag in seconds, or the time spent waiting for a result if that is longer.
     */
    synchronized double seconds() {
        return isBehind
                ? Math.max(lastSeconds, (System.nanoTime() - behindSinceNanos) / NANOS_PER_SECOND)
                : lastSeconds;
    }

    private synchronized boolean begins(long now) {
        if (isAsking && now - askedNanos < PATIENCE_NANOS) {
            return false;
        }
        isAsking = true;
        askedNanos = now;
        if (!isBehind) {
            isBehind = true;
            behindSinceNanos = now;
        }
        return true;
    }

    private synchronized void ended(long sinceNanos, boolean isAllHere) {
        isAsking = false;
        if (isAllHere) {
            isBehind = false;
            lastSeconds = (System.nanoTime() - sinceNanos) / NANOS_PER_SECOND;
        }
    }
}

package io.windlass.kernel.signal;

import io.windlass.base.wire.Source;

/**
 * Serves the live clients of one event loop, and exchanges their signals with partitions. Used on
 * that loop.
 */
public interface SignalDesk {
    /** Receives a batch of signals from a partition's view. */
    void take(int partition, Source signals, long nowNanos);

    /**
     * Called when the partition's view has lost this desk's clients, for example after a leader
     * change.
     */
    void changed(int partition, long nowNanos);

    /**
     * Pushes news to the next few clients of a round. A round covers the clients that had news when
     * it began; the caller handles other input between its calls.
     *
     * @return whether the round has clients left
     */
    boolean flush(long nowNanos);

    /** Runs periodic work. Called several times a second. */
    void turn(long nowNanos);

    /** The group has split, and has so many partitions now. {@link #changed} follows for each. */
    void split(int partitions);
}

package io.windlass.edge.node.hosting;

import java.util.function.Consumer;

/**
 * Tells whether this node's copy of a partition, a replica or just its shared tables, has long gone without a leader's
 * confirmation. It counts calls of {@link #tick}, so that requests read no clock. Any thread.
 */
public final class Staleness {
    /** A request waits this long for a leader, so elections and a busy machine stay below it. */
    private static final int SECONDS_MIN = 10;

    private static final int TIMEOUTS = 4;

    private long second;
    private long confirmedSecond;
    private long downSecond;
    private int limitSeconds = SECONDS_MIN;
    private volatile boolean isStale;
    private volatile boolean isCutOff;

    /**
     * Call once a second.
     *
     * @param isDown whether most nodes agree that the partition has no leader
     */
    public synchronized void tick(int leaderTimeoutMillis, boolean isDown) {
        second++;
        downSecond = isDown ? second : downSecond;
        limitSeconds = Math.max(SECONDS_MIN, TIMEOUTS * leaderTimeoutMillis / 1_000);
        rate();
    }

    /** Notes that the copy is up to date. */
    public synchronized void confirm() {
        confirm(second);
    }

    private synchronized void confirm(long asOfSecond) {
        confirmedSecond = Math.max(confirmedSecond, asOfSecond);
        rate();
    }

    /** Wraps the callback of a read barrier that begins now. Its success says nothing about later commits. */
    synchronized Consumer<Boolean> noting(Consumer<Boolean> onDone) {
        long askedSecond = second;
        return isAllHere -> {
            if (isAllHere) {
                confirm(askedSecond);
            }
            onDone.accept(isAllHere);
        };
    }

    private void rate() {
        isStale = second - confirmedSecond > limitSeconds;
        isCutOff = isStale && second - downSecond > limitSeconds;
    }

    public boolean isStale() {
        return isStale;
    }

    /** Whether it is stale while other nodes may go on writing. */
    public boolean isCutOff() {
        return isCutOff;
    }
}

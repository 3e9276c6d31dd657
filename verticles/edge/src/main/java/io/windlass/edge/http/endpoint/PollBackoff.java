package io.windlass.edge.http.endpoint;

import java.util.concurrent.ThreadLocalRandom;

/**
 * The pauses between the polls of a client that follows events. Busy streams poll at the same
 * instants, so that they meet at one cut and share pages. Quiet ones back off, and further if there
 * are many. Used on one event loop.
 */
public final class PollBackoff {
    private static final long BUSY_MILLIS = 2;
    private static final long MILLIS_MIN = 10;
    private static final long MILLIS_MAX = 320;
    private static final int QUIET_POLLS_PER_MILLI = 2;

    /** A stream counts as busy for this many polls after a large page. */
    private static final int BUSY_POLLS = 8;

    private final Followers followers = Followers.here();
    private long backoffMillis = MILLIS_MIN;
    private int busyPolls;

    /** Takes note of the number of rows that a poll has brought. */
    public void polled(int rows) {
        busyPolls = rows >= Followers.ROWS_MIN ? BUSY_POLLS : Math.max(0, busyPolls - 1);
        backoffMillis = rows > 0 ? MILLIS_MIN : Math.min(MILLIS_MAX, 2 * backoffMillis);
    }

    /** Runs an action after the pause. */
    public void after(Runnable action) {
        long millis = busyPolls > 0 ? BUSY_MILLIS - System.currentTimeMillis() % BUSY_MILLIS : quietMillis();
        followers.rest(millis, action);
    }

    /** With jitter, or clients that connected together would poll together. */
    private long quietMillis() {
        long millis = Math.max(backoffMillis, followers.resting() / QUIET_POLLS_PER_MILLI);
        return millis - ThreadLocalRandom.current().nextLong(millis / 4);
    }
}

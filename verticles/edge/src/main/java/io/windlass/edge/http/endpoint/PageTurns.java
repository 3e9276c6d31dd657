package io.windlass.edge.http.endpoint;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.ThreadLocalRandom;

/** Schedules the long responses and streams of one event loop behind its requests. Used on that loop. */
final class PageTurns {
    private static final int BUSY_READS_MAX = 2;
    private static final int QUIET_READS_MAX = 8;
    private static final int POLLS_PER_MILLI = 2;

    private final BackgroundTurns turns = new BackgroundTurns();

    /** Two lanes, so that a stream that catches up does not wait for a round of all quiet ones. */
    private final PollLane busy = new PollLane(BUSY_READS_MAX, turns::add);

    private final PollLane quiet = new PollLane(QUIET_READS_MAX, turns::add);
    private int resting;

    static PageTurns here() {
        Context context = Vertx.currentContext();
        if (context.get(PageTurns.class) == null) {
            context.put(PageTurns.class, new PageTurns());
        }
        return context.get(PageTurns.class);
    }

    /** Runs {@code step} after the loop has read its sockets. */
    void later(Runnable step) {
        turns.add(step);
    }

    /** Reads a page that is known to have events. */
    void read(PollLane.Poll page) {
        busy.add(page);
    }

    /** Reads a page after about {@code millis}, or later if many streams wait. */
    void poll(long millis, PollLane.Poll page) {
        long pause = Math.max(millis, resting++ / POLLS_PER_MILLI);
        Vertx.currentContext()
                .owner()
                .setTimer(pause - ThreadLocalRandom.current().nextLong(pause / 4), timer -> {
                    resting--;
                    quiet.add(page);
                });
    }
}

package io.windlass.edge.http.endpoint;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Bounds the polls that are in flight, so that commands never queue behind thousands of them. The
 * others wait in order; each follower has at most one poll. Used on one event loop.
 */
final class PollLane {
    private final Queue<Poll> waiting = new ArrayDeque<>();
    private final Consumer<Runnable> starter;
    private int free;

    /** A read of a page. */
    interface Poll {
        /** Starts the read, and runs {@code onEnd} once when it has succeeded or failed. */
        void start(Runnable onEnd);
    }

    /**
     * @param inFlightMax the maximum number of polls that have started and not ended
     * @param starter runs the start of a poll
     */
    PollLane(int inFlightMax, Consumer<Runnable> starter) {
        this.free = inFlightMax;
        this.starter = starter;
    }

    void add(Poll poll) {
        waiting.add(poll);
        startNext();
    }

    private void startNext() {
        if (free > 0 && !waiting.isEmpty()) {
            free--;
            Poll poll = waiting.remove();
            starter.accept(() -> poll.start(this::ended));
        }
    }

    private void ended() {
        free++;
        startNext();
    }
}

package io.windlass.perf.bench.load;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;

/**
 * Sends each request at its scheduled time through a free sender. Everything but {@link #run}
 * happens on one event loop.
 *
 * @param <L> a sender of one request at a time; a sender that takes several is added several times
 */
final class Drive<L> {
    private static final long DRAIN_NANOS = 10_000_000_000L;

    private final ArrayDeque<L> free = new ArrayDeque<>();
    private Run<L> current;
    private long sent;
    private int open;

    /** The latest clock reading. */
    private long seenNanos;

    /** Sends requests. */
    interface Sender<L> {
        /** Whether there is another request; a measured load never ends. */
        boolean hasNext();

        /** Sends the next request; {@code due} is its scheduled time in nanoseconds. */
        void send(L line, long due);
    }

    /** One period of load. */
    private record Run<L>(Sender<L> sender, RequestRate pace, Tally tally, long begin, long end, Promise<Void> done) {}

    /** Makes a new or returning sender available. */
    void add(L line) {
        free.add(line);
    }

    /** Runs for {@code nanos}, then waits for the outstanding answers; blocks. */
    Tally run(Sender<L> sender, RequestRate pace, long nanos) {
        Tally tally = new Tally();
        long begin = System.nanoTime();

        Future<Void> done = Generator.onLoop(() -> {
            Promise<Void> promise = Promise.promise();
            current = new Run<>(sender, pace, tally, begin, begin + nanos, promise);
            sent = 0;
            pump();
            return promise.future();
        });

        if (pace.isOpen()) {
            long until = begin + nanos + DRAIN_NANOS;
            Ticks.every(this::pump, () -> done.isComplete() || System.nanoTime() >= until);
        }
        Waits.on(done);
        return tally;
    }

    /** Records the answer to a request scheduled at {@code start}; true if its results count. */
    boolean answered(long start) {
        seenNanos = System.nanoTime();
        current.tally().latency(seenNanos - start);
        return seenNanos <= current.end();
    }

    /** The counts of results. */
    Tally tally() {
        return current.tally();
    }

    /** Marks {@code line} as free to send again. */
    void free(L line) {
        freeAt(line, System.nanoTime());
    }

    /** Like {@link #free}, but reuses the clock reading of the preceding {@link #answered}. */
    void freeAtOnce(L line) {
        freeAt(line, seenNanos);
    }

    private void freeAt(L line, long now) {
        open--;
        free.add(line);
        pump(now);
    }

    /** Records requests that will get no answer because their connection closed. */
    void lost(int requests) {
        open -= requests;
        if (current != null) {
            current.tally().fail(requests);
            finishIfDone();
        }
    }

    private void pump() {
        pump(System.nanoTime());
    }

    private void pump(long now) {
        Run<L> run = current;
        while (!free.isEmpty() && hasNext()) {
            long due = run.pace().isOpen() ? run.begin() + run.pace().dueNanos(sent) : now;
            if (due > now || due > run.end()) {
                break;
            }
            sent++;
            open++;
            run.sender().send(free.remove(), due);
        }
        finishIfDone();
    }

    private boolean hasNext() {
        return sent < current.pace().requests() && current.sender().hasNext();
    }

    private void finishIfDone() {
        if (open > 0) {
            return;
        }
        boolean over = System.nanoTime() > current.end() || !hasNext();
        boolean owes = hasNext()
                && current.pace().isOpen()
                && current.begin() + current.pace().dueNanos(sent) <= current.end();
        if (over && !(owes && System.nanoTime() < current.end() + DRAIN_NANOS)) {
            current.done().tryComplete();
        }
    }
}

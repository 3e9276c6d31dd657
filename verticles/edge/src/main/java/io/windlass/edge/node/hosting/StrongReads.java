package io.windlass.edge.node.hosting;

import io.windlass.kernel.ports.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Batches linearizable reads behind one read barrier. Reads that arrive during a confirmation wait
 * for the next one; without a leader, all wait until they time out.
 *
 * <p>Used on the partition's loop.
 */
final class StrongReads {
    private static final long PAUSE_NANOS = 20_000_000;

    private final Consumer<Consumer<Boolean>> confirm;
    private final Loop loop;
    private final int waitingMax;
    private final long waitNanos;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /** The number of oldest reads that the pending confirmation covers. */
    private int asked;

    private boolean isAsking;
    private boolean isTimed;

    private record Waiting(long deadlineNanos, Consumer<Boolean> then) {}

    /** Allows up to {@code waitingMax} reads to wait, each for at most {@code waitNanos}. */
    StrongReads(Consumer<Consumer<Boolean>> confirm, Loop loop, int waitingMax, long waitNanos) {
        this.confirm = confirm;
        this.loop = loop;
        this.waitingMax = waitingMax;
        this.waitNanos = waitNanos;
    }

    /**
     * Calls {@code then} with true once the replica is up to date, or with false on timeout. Returns false, and never
     * calls it, if too many reads wait.
     */
    boolean offer(Consumer<Boolean> then) {
        if (waiting.size() >= waitingMax) {
            return false;
        }
        waiting.add(new Waiting(System.nanoTime() + waitNanos, then));
        if (!isTimed) {
            isTimed = true;
            loop.schedule(this::expire, waitNanos);
        }
        if (!isAsking) {
            ask();
        }
        return true;
    }

    private void ask() {
        isAsking = !waiting.isEmpty();
        asked = waiting.size();
        if (isAsking) {
            confirm.accept(this::answered);
        }
    }

    private void answered(boolean isAllHere) {
        if (!isAllHere) {
            loop.schedule(this::ask, PAUSE_NANOS);
            return;
        }
        List<Waiting> answered = new ArrayList<>(asked);
        for (; asked > 0; asked--) {
            answered.add(waiting.remove());
        }
        // First, so that a read with a bug does not hold up those that come later.
        ask();
        answered.forEach(read -> read.then.accept(true));
    }

    private void expire() {
        long now = System.nanoTime();
        while (!waiting.isEmpty() && waiting.element().deadlineNanos - now <= 0) {
            asked = Math.max(0, asked - 1);
            waiting.remove().then.accept(false);
        }
        isTimed = !waiting.isEmpty();
        if (isTimed) {
            loop.schedule(this::expire, waiting.element().deadlineNanos - now);
        }
    }
}

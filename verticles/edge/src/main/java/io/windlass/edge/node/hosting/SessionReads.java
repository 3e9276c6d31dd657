package io.windlass.edge.node.hosting;

import io.windlass.kernel.ports.Loop;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** Reads that wait until this replica has committed their position. Used on the partition's loop. */
final class SessionReads {
    private final Loop loop;
    private final int waitingMax;
    private final long waitNanos;
    private final PriorityQueue<Waiting> waiting = new PriorityQueue<>(Comparator.comparingLong(one -> one.sequence));

    /** Its timer cannot be cancelled, so it releases the read with the answer. */
    private static final class Waiting {
        private final long sequence;
        private Optional<Consumer<Boolean>> then;

        Waiting(long sequence, Consumer<Boolean> then) {
            this.sequence = sequence;
            this.then = Optional.of(then);
        }

        void answer(boolean isFresh) {
            Consumer<Boolean> read = then.orElseThrow();
            then = Optional.empty();
            read.accept(isFresh);
        }
    }

    /** Allows up to {@code waitingMax} reads to wait, each for at most {@code waitNanos}. */
    SessionReads(Loop loop, int waitingMax, long waitNanos) {
        this.loop = loop;
        this.waitingMax = waitingMax;
        this.waitNanos = waitNanos;
    }

    /** Calls {@code then} with true once {@code sequence} is committed, or with false on timeout or overload. */
    void add(long sequence, Consumer<Boolean> then) {
        if (waiting.size() >= waitingMax) {
            then.accept(false);
            return;
        }
        Waiting read = new Waiting(sequence, then);
        waiting.add(read);
        loop.schedule(() -> expire(read), waitNanos);
    }

    /** Releases the reads that wait for commits up to {@code sequence}. */
    void committed(long sequence) {
        while (!waiting.isEmpty() && waiting.element().sequence <= sequence) {
            waiting.remove().answer(true);
        }
    }

    private void expire(Waiting read) {
        if (read.then.isPresent()) {
            waiting.remove(read);
            read.answer(false);
        }
    }
}

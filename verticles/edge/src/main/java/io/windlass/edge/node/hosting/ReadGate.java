package io.windlass.edge.node.hosting;

import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.Loop;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/**
 * Delays reads until this replica's committed rows are as fresh as requested. Used on the
 * partition's loop.
 */
final class ReadGate {
    private final Staleness staleness;
    private final KnownLeader leadership;
    private final Loop loop;
    private final int waitingMax;
    private final long waitNanos;
    private final PriorityQueue<Waiting> waiting = new PriorityQueue<>(Comparator.comparingLong(Waiting::sequence));
    private final StrongReads strong;

    private record Waiting(long sequence, Consumer<Boolean> then) {}

    /**
     * A gate to one partition's rows.
     *
     * @param confirm the read barrier, which confirms that this replica has all commits
     * @param waitingMax how many reads may wait at once, of each kind
     * @param waitNanos how long a read waits at most
     */
    ReadGate(
            Consumer<Consumer<Boolean>> confirm,
            Staleness staleness,
            KnownLeader leadership,
            Loop loop,
            int waitingMax,
            long waitNanos) {
        this.staleness = staleness;
        this.leadership = leadership;
        this.loop = loop;
        this.waitingMax = waitingMax;
        this.waitNanos = waitNanos;
        this.strong = new StrongReads(confirm, loop, waitingMax, waitNanos);
    }

    /**
     * Calls {@code then} with true once the rows are fresh enough, or with false on timeout or
     * overload. A stale replica needs its leader's confirmation for all but eventual reads.
     */
    void pass(Partition partition, Freshness freshness, Consumer<Boolean> then) {
        boolean isInDoubt = staleness.isStale() && freshness.consistency() == Freshness.Consistency.SESSION;
        if (isInDoubt && !leadership.leader().isKnown()) {
            then.accept(false);
            return;
        }
        if (isInDoubt || freshness.isStrong()) {
            strong.add(then);
            return;
        }
        long wanted = freshness.sequence(partition.committed().partition());
        if (wanted <= partition.committed().sequence()) {
            then.accept(true);
        } else if (waiting.size() >= waitingMax) {
            then.accept(false);
        } else {
            await(new Waiting(wanted, then));
        }
    }

    /** Releases the reads that wait for commits up to {@code sequence}. */
    void committed(long sequence) {
        while (!waiting.isEmpty() && waiting.element().sequence <= sequence) {
            waiting.remove().then.accept(true);
        }
    }

    private void await(Waiting read) {
        waiting.add(read);
        loop.schedule(
                () -> {
                    if (waiting.remove(read)) {
                        read.then.accept(false);
                    }
                },
                waitNanos);
    }
}

package io.windlass.edge.node.hosting;

import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.Loop;
import java.util.function.Consumer;

/**
 * Delays reads until this replica's committed rows are as fresh as requested. Used on the
 * partition's loop.
 */
final class ReadGate {
    private final Staleness staleness;
    private final KnownLeader leadership;
    private final SessionReads session;
    private final StrongReads strong;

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
        this.session = new SessionReads(loop, waitingMax, waitNanos);
        this.strong = new StrongReads(confirm, loop, waitingMax, waitNanos);
    }

    /**
     * Calls {@code then} with true once the rows are fresh enough, or with false if the replica stays behind. A stale
     * replica needs its leader's confirmation for all but eventual reads.
     *
     * @param onFull runs in place of {@code then} if the replica is sound, but too many reads wait for a confirmation
     */
    void pass(Partition partition, Freshness freshness, Consumer<Boolean> then, Runnable onFull) {
        boolean isInDoubt = staleness.isStale() && freshness.consistency() == Freshness.Consistency.SESSION;
        if (isInDoubt && !leadership.leader().isKnown()) {
            then.accept(false);
            return;
        }
        if (isInDoubt || freshness.isStrong()) {
            confirm(then, onFull);
            return;
        }
        long wanted = freshness.sequence(partition.committed().partition());
        if (wanted <= partition.committed().sequence()) {
            then.accept(true);
        } else {
            session.add(wanted, then);
        }
    }

    private void confirm(Consumer<Boolean> then, Runnable onFull) {
        if (strong.offer(then)) {
            return;
        }
        if (staleness.isStale() || !leadership.leader().isKnown()) {
            then.accept(false);
        } else {
            onFull.run();
        }
    }

    /** Releases the reads that wait for commits up to {@code sequence}. */
    void committed(long sequence) {
        session.committed(sequence);
    }
}

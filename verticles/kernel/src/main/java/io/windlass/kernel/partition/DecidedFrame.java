package io.windlass.kernel.partition;

import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Consensus.Proposal;
import java.util.List;

/**
 * A frame that has been proposed and has not committed yet.
 *
 * @param term the term in which it was decided
 * @param events what was proposed
 * @param types the number of events of each type
 * @param promises the answers that wait for it
 * @param decidedAt when it was proposed, monotonic nanoseconds
 */
record DecidedFrame(int term, Proposal events, EventCounts types, List<Promise> promises, long decidedAt) {

    /** Whether these committed events are this frame's. */
    boolean is(int committedTerm, Proposal committed) {
        return term == committedTerm && events.firstSequence() == committed.firstSequence();
    }

    /**
     * Reports the commit to {@code observer} and sends the answers; {@code now} is in monotonic
     * nanoseconds.
     */
    void commit(PartitionObserver observer, long now) {
        try {
            types.tell(observer);
            observer.committed(events.count(), now - decidedAt);
        } finally {
            promises.forEach(promise -> promise.keep(observer));
        }
    }
}

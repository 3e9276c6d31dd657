package io.windlass.server.partitions;

import io.vertx.core.Promise;
import io.windlass.server.replica.NodePartition;
import io.windlass.server.replica.NodePartition.State;
import java.util.List;

/**
 * The partitions of one group on this node. The group opens for requests once each of them is
 * served, has failed, or has long been without a leader, and at least one is served. Used on the
 * loop of the node's partitions.
 */
final class OpenGroup {
    /** A partition whose nodes are down must not keep this node from serving the others. */
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private final List<NodePartition> partitions;
    private final boolean mustOpen;
    private final Runnable open;
    private final Promise<Void> known;
    private long servedSinceNanos = System.nanoTime();
    private boolean isOpen;

    /**
     * @param known completes when it is open or, without {@code mustOpen}, when all partitions have failed
     */
    OpenGroup(List<NodePartition> partitions, boolean mustOpen, Promise<Void> known, Runnable open) {
        this.known = known;
        this.mustOpen = mustOpen;
        this.partitions = partitions;
        this.open = open;
    }

    void look() {
        if (isOpen) {
            return;
        }
        List<State> states = partitions.stream().map(NodePartition::state).toList();
        boolean isOneServed = states.contains(State.SERVED);
        servedSinceNanos = isOneServed ? servedSinceNanos : System.nanoTime();
        boolean isLate = System.nanoTime() - servedSinceNanos > PATIENCE_NANOS;
        if (!states.contains(State.STARTING) && (isLate || !states.contains(State.LEADERLESS))) {
            isOpen = isOneServed;
            if (isOpen) {
                open.run();
            }
            if (isOpen || !mustOpen) {
                known.tryComplete();
            }
        }
    }

    boolean isOpen() {
        return isOpen;
    }
}

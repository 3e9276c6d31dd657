package io.windlass.kernel.placement;

import io.windlass.kernel.raft.replica.ReplicaPlacement;
import java.util.List;

/** The node that a {@link PlacementAgent} directs. Called on the agent's loop. */
public interface ReplicaHost {
    /**
     * Starts a replica, from its files if there are any. When it fails with a {@link
     * io.windlass.kernel.raft.ReplicaRemovedException}, the host stops it, deletes its files and
     * calls {@link PlacementAgent#deleted}.
     */
    void start(int partition, ReplicaPlacement placement);

    /** The view has changed. Called before the replicas that follow from it are started. */
    void changed(ClusterView view);

    /** The node is no part of the cluster any more, and has to stop. */
    void removed();

    /** The placement could not be written. The agent tries again. */
    void failed(Throwable cause);

    /** The nodes that it connects to, and itself; they may be more than its settings name. */
    List<String> nodes();

    /** Whether it has all that follows a partition outside the log, such as samples. */
    boolean isWhole(int partition);

    /** The event format that the node writes. */
    int format();

    /** The id of the cluster whose data the node has; empty if none is known. */
    String cluster();

    /** Its budget, and the size of each replica. */
    NodeMemory memory();
}

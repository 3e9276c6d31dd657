package io.windlass.kernel.raft;

/**
 * The group has committed the removal of a replica, and will never count on it again. The replica
 * has stopped, and {@code ReplicaFiles.delete} may follow.
 */
public final class ReplicaRemovedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReplicaRemovedException() {
        super("its replica has moved to another node");
    }
}

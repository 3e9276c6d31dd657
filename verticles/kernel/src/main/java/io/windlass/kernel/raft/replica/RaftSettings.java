package io.windlass.kernel.raft.replica;

import io.windlass.kernel.log.LogSettings;
import java.util.List;

/**
 * The settings of one replica.
 *
 * @param node the node's name
 * @param nodes the names of all nodes, this one among them
 * @param log where its log is
 * @param snapshotInterval how many entries lie between two snapshot positions
 * @param placement the nodes that should have a replica
 */
public record RaftSettings(
        String node, List<String> nodes, LogSettings log, int snapshotInterval, ReplicaPlacement placement) {
    /** A group with a replica on every node. */
    public RaftSettings(String node, List<String> nodes, LogSettings log, int snapshotInterval) {
        this(node, nodes, log, snapshotInterval, ReplicaPlacement.NONE);
    }

    /** A group of one. */
    public static RaftSettings alone(String node, LogSettings log, int snapshotInterval) {
        return new RaftSettings(node, List.of(node), log, snapshotInterval);
    }

    /** A copy that follows a placement. */
    public RaftSettings placed(ReplicaPlacement other) {
        return new RaftSettings(node, nodes, log, snapshotInterval, other);
    }

    /** The other nodes that have a replica, or should have one. */
    public List<String> others() {
        return placement.wanted().map(ReplicaPlacement.Wanted::known).orElse(nodes).stream()
                .filter(name -> !name.equals(node))
                .toList();
    }

    /** The nodes that found the group together; none if the placement says that it exists. */
    public List<String> founders() {
        return placement
                .wanted()
                .map(wanted -> wanted.isFounding() ? wanted.nodes() : List.<String>of())
                .orElse(nodes);
    }

    /** The pause after copying {@code bytes} of old data for a new replica. */
    public long pauseNanos(long bytes) {
        return placement.wanted().map(wanted -> wanted.nanosFor(bytes)).orElse(0L);
    }
}

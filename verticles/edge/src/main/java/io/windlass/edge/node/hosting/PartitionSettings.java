package io.windlass.edge.node.hosting;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.util.List;

/**
 * One partition of a node.
 *
 * @param group the group it belongs to
 * @param features the features that it hosts
 * @param raft its Raft settings, including its number and log location
 * @param limits the bounds of its queues
 */
public record PartitionSettings(String group, List<Feature<?>> features, RaftSettings raft, Limits limits) {
    /** The partition's number. */
    public int number() {
        return raft.log().partition();
    }
}

package io.windlass.server.simulation.harness;

import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.ports.ReplicaLink;
import java.util.List;

/** The other nodes, as one node sees them. */
public interface Neighbours {
    /** There are none: the node decides everything by itself. */
    Neighbours NONE =
            new Neighbours() {
                @Override
                public ReplicaLink link(int partition) {
                    return ReplicaLink.NONE;
                }

                @Override
                public List<Alignment.Post> deciders() {
                    return List.of();
                }
            };

    /** Reaches the other replicas of a partition, counted from 1, for one life of the node. */
    ReplicaLink link(int partition);

    /** The leaders of the partitions; empty if this node always leads. */
    List<Alignment.Post> deciders();
}

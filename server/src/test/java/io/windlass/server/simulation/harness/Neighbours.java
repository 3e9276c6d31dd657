package io.windlass.server.simulation.harness;

import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.placement.PlacementSettings;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/** The other nodes, as one node sees them. */
public interface Neighbours {
    /** There are none: the node decides everything by itself. */
    Neighbours NONE = new Neighbours() {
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

    /** The settings of the placement for the next process; empty in a run without one. */
    default Optional<Placing> placing() {
        return Optional.empty();
    }

    /**
     * The part of a node in a run with a placement.
     *
     * @param holder finds a replica of a partition, counted from 0, on any node
     * @param onLead checks what the leader of a partition reports
     * @param onDeletion runs before the files of a replica are deleted
     * @param onRemoved ends the process, which has left the cluster
     */
    record Placing(
            PlacementSettings settings,
            IntFunction<Optional<Life>> holder,
            BiConsumer<Integer, ReplicaPlacement.Lead> onLead,
            Runnable onDeletion,
            Runnable onRemoved) {}
}

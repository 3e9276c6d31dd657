package io.windlass.server.systems;

import io.windlass.kernel.placement.Assignment;
import io.windlass.kernel.placement.ClusterView;
import java.util.List;
import java.util.stream.Stream;

/** Finds the nodes that keep the files which follow a partition. */
final class FileHolders {
    private FileHolders() {}

    /**
     * The nodes that have a replica, the leader first, and those that are getting one; none without
     * a placement.
     */
    static List<String> of(ClusterView cluster, int partition) {
        if (!cluster.isPlaced()) {
            return List.of();
        }
        List<String> assigned =
                cluster.placement().of(partition).map(Assignment::nodes).orElse(List.of());
        return Stream.concat(cluster.replicas(partition).stream(), assigned.stream())
                .distinct()
                .toList();
    }
}

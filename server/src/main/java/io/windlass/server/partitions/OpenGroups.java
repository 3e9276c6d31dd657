package io.windlass.server.partitions;

import io.vertx.core.Promise;
import io.windlass.kernel.placement.Assignment;
import io.windlass.kernel.placement.Placement;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.replica.NodePartition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves the deployed groups once they are {@linkplain OpenGroup open}. A group that adds partitions opens once for
 * each generation, in order. Used on the loop of the node's partitions.
 */
final class OpenGroups {
    private final Replicas maker;
    private final NodePartitions partitions;
    private final Map<PartitionGroup, OpenGroup> all = new LinkedHashMap<>();
    private final Set<NodePartition> arriving = ConcurrentHashMap.newKeySet();

    OpenGroups(Replicas maker, NodePartitions partitions) {
        this.maker = maker;
        this.partitions = partitions;
    }

    /** Notes a new partition of a group. */
    void expect(PartitionGroup group, NodePartition partition) {
        maker.service().expect(partition.verticle());
        if (group.kept() > 0 && partitions.isComplete()) {
            arriving.add(partition);
        }
    }

    /** Whether a partition was added since the start, and nothing needs it yet. Any thread. */
    boolean isArriving(NodePartition partition) {
        return arriving.contains(partition);
    }

    /** {@code known} is that of {@link OpenGroup}. */
    void put(PartitionGroup group, List<NodePartition> own, Promise<Void> known) {
        // In a cluster, the rest of a start needs the format that money has logged.
        boolean mustOpen = group.equals(maker.config().money())
                && maker.config().peers().names().size() > 1;
        all.put(group, new OpenGroup(own, mustOpen, known, () -> {
            own.forEach(arriving::remove);
            maker.service()
                    .host(
                            group.name(),
                            own.stream().map(NodePartition::verticle).toList())
                    .onSuccess(hosted ->
                            partitions.forks().served(group, own.get(0).verticle()));
            maker.align(group);
        }));
    }

    void remove(PartitionGroup group) {
        all.remove(group);
    }

    void look() {
        new LinkedHashMap<>(all).forEach((group, opening) -> {
            if (!opening.isOpen() && (group.kept() == 0 || isDue(group))) {
                opening.look();
            }
        });
    }

    /** A log whose founders are not all up must not get topics. */
    private boolean isDue(PartitionGroup group) {
        Placement placement = partitions.cluster().placement();
        return all.get(group.in(group.generation() - 1)).isOpen()
                && group.numbers().stream()
                        .flatMap(number -> placement.of(number).stream())
                        .noneMatch(Assignment::isFounding);
    }
}

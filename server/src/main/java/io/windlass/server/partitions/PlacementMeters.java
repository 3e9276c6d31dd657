package io.windlass.server.partitions;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.kernel.placement.ClusterView;
import java.util.function.Supplier;

/** The meters of the placement. */
public final class PlacementMeters {
    private PlacementMeters() {}

    public static void register(MeterRegistry registry, NodePartitions partitions) {
        gauge(
                registry,
                "windlass_replicas",
                "Replicas on this node",
                () -> partitions.standings().size());
        gauge(
                registry,
                "windlass_replica_moves",
                "Replicas in the cluster that have yet to move",
                () -> moves(partitions.cluster()));
        gauge(
                registry,
                "windlass_partitions_under_replicated",
                "Partitions with fewer sound replicas than they should have",
                partitions::underReplicated);
    }

    private static int moves(ClusterView view) {
        return ClusterState.moves(view.moves(view.placement())).size();
    }

    private static void gauge(MeterRegistry registry, String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(registry);
    }
}

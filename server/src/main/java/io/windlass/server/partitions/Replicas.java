package io.windlass.server.partitions;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Deployable;
import io.vertx.core.Vertx;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.node.hosting.NodeResources;
import io.windlass.edge.node.hosting.PartitionSettings;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.hosting.RaftVerticle;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.export.ExportFeature;
import io.windlass.kernel.feature.ExportedFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.idempotency.IdempotencyFeature;
import io.windlass.kernel.placement.ClusterMemory;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.config.PeerConfig;
import io.windlass.server.replica.HostedPartition;
import io.windlass.server.replica.PartitionMeters;
import io.windlass.server.replica.PartitionWatch;
import io.windlass.server.replica.PreferredLeader;
import io.windlass.server.replica.ReplicaThreads;
import io.windlass.server.replica.SeparateLoops;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Makes this node's replicas of the partitions of a group.
 *
 * @param config the parsed settings
 * @param vertx runs them
 * @param machine the resources that they share
 * @param disk the data directory
 * @param features all features of the node
 * @param service notified of changes to shared tables
 * @param registry receives their meters
 * @param isReachable whether another node is connected
 */
public record Replicas(
        NodeConfig config,
        Vertx vertx,
        NodeResources machine,
        FileDisk disk,
        List<Feature<?>> features,
        NodeService service,
        MeterRegistry registry,
        Predicate<String> isReachable) {
    /** The partitions of a group without replicas, not deployed, lowest first. */
    List<PartitionVerticle> of(PartitionGroup group) {
        List<Feature<?>> all = features(features, group.name());
        return group.numbers().stream()
                .map(number -> new PartitionVerticle(machine, config.partition(group, number, all)))
                .toList();
    }

    /** Picks the features that live in a group out of all features of a node. */
    public static List<Feature<?>> features(List<Feature<?>> features, String group) {
        List<Feature<?>> own =
                features.stream().filter(one -> one.group().equals(group)).toList();
        List<Feature<?>> all = new ArrayList<>(own);
        all.add(FormatFeature.ONLY);
        if (own.stream().anyMatch(ExportedFeature.class::isInstance)) {
            all.add(ExportFeature.ONLY);
        }
        all.add(new IdempotencyFeature(group));
        return all;
    }

    /** A replica that has not been deployed. */
    HostedPartition of(
            PartitionVerticle partition,
            ReplicaPlacement placement,
            ReplicaThreads threads,
            Supplier<ClusterMemory> room) {
        int number = partition.settings().number();
        PeerConfig peers = config.peers();
        PartitionMeters meters =
                new PartitionMeters(registry, number, partition.settings().features());
        PartitionSettings settings = config.replica(partition.settings(), placement, room);
        PartMemory memory = settings.limits().budget().tables().orElseThrow();
        meters.watchTime(config.clock());
        meters.watchSpace(() -> memory.free(room.get().elsewhere(number)));
        meters.watchUtilization(memory::utilization, disk.budget()::usedShare);
        return new HostedPartition(
                vertx,
                partition,
                settings,
                threads.assign(settings.group(), number),
                Counter.builder("windlass.stalls")
                        .description("Stalls of the Raft thread of 0.3 s or longer")
                        .tag("partition", Integer.toString(number))
                        .register(registry),
                new PartitionWatch(peers.node(), number, service, meters),
                new PreferredLeader(number, peers.node(), peers.names(), isReachable));
    }

    /** The threads for all replicas; none has started. */
    ReplicaThreads threads(Consumer<Runnable> network) {
        return new ReplicaThreads(vertx, name -> new RaftVerticle(name, machine, network));
    }

    /** Chooses the loops of a group. A single node with one loop keeps all on it, since a second one costs speed. */
    UnaryOperator<Deployable> host(PartitionGroup group) {
        int loops = config.loops().all();
        boolean isSeparate = group.name().equals(GroupKind.LIVE.groupName())
                && (loops > 1 || config.peers().names().size() > 1);
        return isSeparate
                ? new SeparateLoops(
                        vertx, "live", Math.min(loops, group.numbers().size()))::host
                : UnaryOperator.identity();
    }

    /** Brings shared tables up to date in a partition that was down while they changed. */
    void align(PartitionGroup group) {
        if (service.isOpen()) {
            features.stream()
                    .filter(feature -> feature.group().equals(group.name()))
                    .forEach(feature -> service.align(feature, areAlike -> {}));
        }
    }
}

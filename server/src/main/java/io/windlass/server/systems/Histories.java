package io.windlass.server.systems;

import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.edge.locations.PlacedTrails;
import io.windlass.edge.locations.TrailHolders;
import io.windlass.edge.locations.TrailMeters;
import io.windlass.edge.locations.TrailPeers;
import io.windlass.edge.locations.TrailPositions;
import io.windlass.edge.locations.TrailStore;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.spi.locations.Positions;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.partitions.NodePartitions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;

/** Wires the files of location histories to the nodes and the placement. */
final class Histories {
    private final NodeConfig config;
    private final Vertx vertx;
    private final IntFunction<ReplicaLink> links;

    /** A live view. */
    private final List<String> others;

    private final TrailMeters meters = new TrailMeters();
    private volatile Optional<NodePartitions> partitions = Optional.empty();
    private volatile IntSupplier wholeFrom = () -> 0;

    Histories(NodeConfig config, Vertx vertx, IntFunction<ReplicaLink> links, List<String> others) {
        this.others = others;
        this.config = config;
        this.vertx = vertx;
        this.links = links;
    }

    TrailMeters meters() {
        return meters;
    }

    void follow(NodePartitions placed, IntSupplier routing) {
        wholeFrom = routing;
        partitions = Optional.of(placed);
    }

    /**
     * The files cannot be divided, so they keep the number of a founding partition, and all its descendants hold them.
     */
    private List<String> holders(int partition) {
        int generation = Lineage.generation(config.groups().of(GroupKind.LIVE).first());
        return partitions
                .map(all -> generation == 0
                        ? FileHolders.of(all.cluster(), partition)
                        : Lineage.descendants(partition, generation)
                                .boxed()
                                .flatMap(one -> FileHolders.of(all.cluster(), one).stream())
                                .distinct()
                                .toList())
                .orElse(List.of());
    }

    PlacedTrails open(Path directory, int days, TrailStore.Room room) {
        String node = config.peers().node();

        List<Integer> numbers = config.groups().of(GroupKind.LIVE).numbers().stream()
                .map(Lineage::root)
                .distinct()
                .toList();
        TrailStore common = new TrailStore(
                vertx,
                config.clock(),
                new TrailPeers(links.apply(PeerLink.LOCATIONS.number()), others),
                directory,
                days,
                room,
                meters);
        TrailStore.Room share = () -> room.waitingBytes() / numbers.size();
        return new PlacedTrails(
                vertx,
                common,
                new TrailHolders(node, others, numbers, this::holders, () -> wholeFrom.getAsInt()),
                links.apply(PeerLink.PARTITION_LOCATIONS.number()),
                directory,
                (peers, own) -> new TrailStore(vertx, config.clock(), peers, own, days, share, meters));
    }

    /** The last locations in {@code trails}, for a new leader. */
    Positions lastPlaces(Optional<PlacedTrails> trails) {
        long freshNanos = config.friends().rules().inactiveNanos();
        return trails.<Positions>map(store -> new TrailPositions(store, config.clock(), freshNanos))
                .orElse(Positions.NONE);
    }
}

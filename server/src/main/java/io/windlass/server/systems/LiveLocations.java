package io.windlass.server.systems;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.edge.external.kafka.KafkaTrails;
import io.windlass.edge.locations.PlacedTrails;
import io.windlass.edge.locations.TrailStore;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.edge.node.signals.LiveMeters;
import io.windlass.edge.node.signals.SignalRoutes;
import io.windlass.features.friends.FriendsFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.spi.locations.Trails;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.Systems;
import io.windlass.server.partitions.NodePartitions;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** The parts of live locations outside the partitions: signal routing and history files. */
public final class LiveLocations {
    private final NodeConfig config;
    private final Vertx vertx;
    private final Engines engines;
    private final IntFunction<ReplicaLink> links;
    private final Histories histories;
    private final Optional<PlacedTrails> trails;
    private final Optional<KafkaTrails> topic;

    /**
     * Creates these parts before the node starts.
     *
     * @param engines the external engines
     * @param links the links to the other nodes, by link number
     * @param root the data directory
     * @param room the limit of the locations that wait for their files
     */
    public LiveLocations(
            NodeConfig config,
            Vertx vertx,
            Engines engines,
            IntFunction<ReplicaLink> links,
            List<String> others,
            Path root,
            TrailStore.Room room) {
        this.config = config;
        this.vertx = vertx;
        this.engines = engines;
        this.links = links;
        this.histories = new Histories(config, vertx, links, others);
        boolean isOn = config.systems().has(Systems.Name.FRIENDS);
        int days = isOn ? config.friends().historyDays() : 0;
        this.trails = days == 0
                ? Optional.empty()
                : Optional.of(histories.open(root.resolve(TrailStore.DIRECTORY), days, room));
        this.topic = config.friends()
                .topic()
                .filter(any -> isOn)
                .map(settings -> new KafkaTrails(vertx, settings, files(), histories.meters()::unsent));
    }

    private Trails files() {
        return trails.<Trails>map(store -> store).orElse(Trails.NONE);
    }

    /** Whether this node has the location histories of a partition, if there are any. */
    public boolean isWhole(int partition) {
        return trails.map(store -> store.isWhole(partition)).orElse(true);
    }

    /** See {@link PlacedTrails#repair}. */
    public void repair(Path file) {
        trails.ifPresent(store -> store.repair(file));
    }

    /** Registers the meters in {@code registry}. */
    public void register(MeterRegistry registry) {
        LiveMeters.register(registry);
        histories.meters().register(registry);
    }

    /** Creates the friends feature on top of these parts. */
    public FriendsFeature friends() {
        return new FriendsFeature(
                config.friends().rules(),
                topic.<Trails>map(sent -> sent).orElseGet(this::files),
                engines.positions(vertx, config.friends().hasRedis()).orElseGet(() -> histories.lastPlaces(trails)),
                config.memory().data(MemoryPart.LIVE));
    }

    /** Starts routing signals between clients and partitions. */
    public void join(NodeService service, List<Feature<?>> features, NodePartitions partitions) {
        histories.follow(partitions, service.splits()::wholeFromOfLive);
        SignalRoutes.Network network = new SignalRoutes.Network(
                config.peers().node(),
                new SecureRandom().nextInt(),
                links.apply(PeerLink.SIGNALS.number()),
                config.clock());
        service.desks().join(network, features);
    }

    /** Flushes the queued locations and closes the files. */
    public Future<Void> stop() {
        Future<Void> sent = topic.map(KafkaTrails::close).orElse(Future.succeededFuture());
        Future<Void> written = trails.map(PlacedTrails::close).orElse(Future.succeededFuture());
        return Future.join(sent, written).mapEmpty();
    }
}

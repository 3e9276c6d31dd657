package io.windlass.server;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.external.kafka.KafkaTrails;
import io.windlass.edge.locations.TrailPeers;
import io.windlass.edge.locations.TrailStore;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.edge.node.signals.LiveMeters;
import io.windlass.edge.node.signals.SignalRoutes;
import io.windlass.features.friends.FriendsFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.spi.locations.Trails;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** The parts of live locations outside the partitions: signal routing and history files. */
final class LiveLocations {
    private final NodePlan plan;
    private final Vertx vertx;
    private final Engines engines;
    private final IntFunction<ReplicaLink> links;
    private final Optional<TrailStore> trails;
    private final Optional<KafkaTrails> topic;

    /**
     * Creates these parts before the node starts.
     *
     * @param engines the external engines
     * @param links the links to the other nodes, by link number
     * @param root the data directory
     */
    LiveLocations(
            NodePlan plan,
            Vertx vertx,
            Engines engines,
            IntFunction<ReplicaLink> links,
            Path root) {
        this.plan = plan;
        this.vertx = vertx;
        this.engines = engines;
        this.links = links;
        int days = plan.friends().historyDays();
        String node = plan.peers().node();
        List<String> others =
                plan.peers().names().stream().filter(name -> !name.equals(node)).toList();
        this.trails =
                days == 0
                        ? Optional.empty()
                        : Optional.of(
                                new TrailStore(
                                        vertx,
                                        new SystemClock(),
                                        new TrailPeers(links.apply(TrailStore.LINK), others),
                                        root.resolve(TrailStore.DIRECTORY),
                                        days));
        this.topic =
                plan.kafka()
                        .filter(kafka -> !plan.friends().topic().isEmpty())
                        .map(kafka -> kafka.withTopic(plan.friends().topic()))
                        .map(settings -> new KafkaTrails(vertx, settings, files()));
    }

    private Trails files() {
        return trails.<Trails>map(store -> store).orElse(Trails.NONE);
    }

    /** Registers the meters in {@code registry}. */
    void register(MeterRegistry registry) {
        LiveMeters.register(registry);
        trails.ifPresent(store -> store.meters().register(registry));
    }

    /** Creates the friends feature on top of these parts. */
    FriendsFeature friends() {
        return new FriendsFeature(
                plan.friends().rules(),
                topic.<Trails>map(sent -> sent).orElseGet(this::files),
                engines.positions(vertx, plan.friends().hasRedis()));
    }

    /** Starts routing signals between clients and partitions. */
    void join(NodeService service, List<Feature<?>> features) {
        SignalRoutes.Network network =
                new SignalRoutes.Network(
                        plan.peers().node(),
                        new SecureRandom().nextInt(),
                        links.apply(SignalRoutes.LINK),
                        new SystemClock());
        service.desks().join(vertx, network, features);
    }

    /** Flushes the queued locations and closes the files. */
    Future<Void> stop() {
        Future<Void> sent = topic.map(KafkaTrails::close).orElse(Future.succeededFuture());
        Future<Void> written = trails.map(TrailStore::close).orElse(Future.succeededFuture());
        return Future.join(sent, written).mapEmpty();
    }
}

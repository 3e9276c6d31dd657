package io.windlass.server.systems;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.partition.node.Headroom.Shortage;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.metrics.Metrics;
import io.windlass.metrics.NodeAlerts;
import io.windlass.metrics.remote.ClusterPeers;
import io.windlass.metrics.tsdb.SampleTopic;
import io.windlass.server.config.FileLimit;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.Systems;
import io.windlass.server.partitions.NodePartitions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The node's time series store, with its own metrics and those that clients send. With metrics
 * switched off it has no thread, file or route.
 */
public final class NodeMetrics {
    private static final String DIRECTORY = "metrics";

    /** Longer than the nodes of a cluster take to connect. */
    private static final long MAJORITY_WAIT_MILLIS = 10_000;

    private final NodeConfig config;
    private final PrometheusMeterRegistry registry;
    private final Outside outside;
    private final Optional<Parts> parts;
    private final NodePartitions partitions;
    private volatile boolean isEarly;
    private final AtomicBoolean hasBegun = new AtomicBoolean();

    private record Parts(Metrics metrics, NodeAlerts alerts, List<SampleTopic> topics, ClusterPeers nodes) {}

    /**
     * Creates the store before the node starts.
     *
     * @param out connects the alerts with the log and with external services
     * @param root the data directory
     * @param network empty on a standalone node
     * @param partitions provides the current leader
     * @param hasDiskRoom whether the disk budget admits samples; cheap, and called by any thread
     */
    public NodeMetrics(
            NodeConfig config,
            Vertx vertx,
            PrometheusMeterRegistry registry,
            OutboundWiring out,
            Path root,
            Optional<PeerNetwork> network,
            NodePartitions partitions,
            BooleanSupplier hasDiskRoom) {
        this.config = config;
        this.registry = registry;
        this.outside = out.calls();
        this.partitions = partitions;
        if (!config.systems().has(Systems.Name.METRICS)) {

            this.parts = Optional.empty();
            return;
        }
        ClusterPeers nodes = new ClusterPeers(
                config.peers().node(),
                network.map(PeerNetwork::others).orElse(List.of()),
                network.map(peers -> peers.link(PeerLink.SAMPLES.number())).orElse(ReplicaLink.NONE),
                network.map(peers -> peers.calls(PeerLink.METRICS_API)).orElse(PeerCalls.NONE),
                () -> partitions.leader(GroupKind.METRICS),
                () -> FileHolders.of(
                        partitions.cluster(),
                        config.groups().of(GroupKind.METRICS).first()));
        int first = config.groups().of(GroupKind.METRICS).first();
        var entries = NodeAlerts.entries(
                vertx,
                out.service(),
                out.alerts(),
                nodes,
                () -> partitions.partition(first).filter(any -> isEarly),
                config.memory().data(MemoryPart.ALERTS));
        Metrics metrics = new Metrics(
                vertx,
                root.resolve(DIRECTORY),
                new Metrics.Budgets(
                        config.metrics().series(),
                        FileLimit.scrapeTargets(FileLimit.max()),
                        config.memory().data(MemoryPart.SERIES),
                        config.memory().pool(MemoryPart.QUERIES),
                        hasDiskRoom,
                        config.clock()),
                new Metrics.Goals(nodes, config.metrics().forward(), out.egress()),
                out.retentionLog(entries, () -> isEarly),
                config.access().isLegacy());

        NodeAlerts alerts = new NodeAlerts(vertx, metrics, entries, outside, out::calls, config.ways());

        this.parts =
                Optional.of(new Parts(metrics, alerts, config.metrics().topics(vertx, outside, nodes.node()), nodes));
        metrics.register(registry);
        alerts.register(registry);
        alerts.start();
    }

    /** Returns {@code http} with the metrics and alerting routes added. */
    public SharedHttp serve(SharedHttp http, String version) {
        if (parts.isEmpty()) {
            return http;
        }
        NodeAlerts alerts = parts.get().alerts();
        return http.with(parts.get().metrics().handlers(http.callers(), http.bodies(), version))
                .with(alerts.pushHandlers(http.callers(), http.bodies()))
                .with(alerts.handlers(http.callers(), http.bodies(), version));
    }

    /** The dispatcher for the outbound calls of partitions. */
    public Outside outside() {
        return outside;
    }

    /** Whether this node has the samples that follow a partition, if there are any. */
    public boolean isWhole(int partition) {
        return partition != config.groups().of(GroupKind.METRICS).first()
                || parts.map(on -> on.metrics().hasAllSamples()).orElse(true);
    }

    /** See {@link Metrics#repair}. */
    public void repair(Path file) throws IOException {
        if (parts.isPresent()) {
            parts.get().metrics().repair(file);
        }
    }

    /** See {@link Metrics#shortage}. */
    public Optional<Shortage> shortage() {
        return parts.flatMap(on -> on.metrics().shortage());
    }

    /** Without a majority the start of a node never ends. Then it scrapes and pages from its own replica. */
    public void startIfAlone(Vertx vertx, int port) {
        vertx.setPeriodic(MAJORITY_WAIT_MILLIS, timer -> {
            if (hasBegun.get()) {
                vertx.cancelTimer(timer);
            } else if (parts.filter(on -> on.nodes().isInMinority()).isPresent()) {
                partitions.deployEarly(GroupKind.METRICS).onSuccess(exists -> {
                    if (exists) {
                        isEarly = true;
                        start(port);
                    }
                });
            }
        });
    }

    /** Starts scraping, once; {@code port} is the HTTP port. */
    public synchronized void start(int port) {
        if (hasBegun.getAndSet(true)) {
            return;
        }
        String instance = config.http().settings().address().withPort(port);
        parts.ifPresent(on -> on.metrics().start(instance, registry::scrape, on.topics()));
    }

    public synchronized Future<Void> stop() {
        hasBegun.set(true);
        return parts.map(on -> on.alerts().stop().transform(done -> on.metrics().stop()))
                .orElse(Future.succeededFuture());
    }
}

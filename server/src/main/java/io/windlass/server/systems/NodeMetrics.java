package io.windlass.server.systems;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.metrics.Metrics;
import io.windlass.metrics.NodeAlerts;
import io.windlass.metrics.remote.ClusterPeers;
import io.windlass.metrics.remote.RemoteOutputs;
import io.windlass.metrics.tsdb.SampleTopic;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.partitions.NodePartitions;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;

/** The node's time series store, with its own metrics and those that clients send. */
public final class NodeMetrics {
    private static final String DIRECTORY = "metrics";

    private final NodeConfig config;
    private final PrometheusMeterRegistry registry;
    private final Metrics metrics;
    private final NodeAlerts alerts;
    private final List<SampleTopic> topics;

    /**
     * Creates the store before the node starts.
     *
     * @param out connects the alerts with the log and with external services
     * @param root the data directory
     * @param links the links to the other nodes, by link number
     * @param partitions provides the current leader
     */
    public NodeMetrics(
            NodeConfig config,
            Vertx vertx,
            PrometheusMeterRegistry registry,
            OutboundWiring out,
            Path root,
            IntFunction<ReplicaLink> links,
            NodePartitions partitions) {
        this.config = config;
        this.registry = registry;
        Outside outside = out.calls();
        ClusterPeers nodes =
                config.peers().neighbours(links, () -> partitions.leader(GroupKind.METRICS));
        this.metrics =
                new Metrics(
                        vertx,
                        root.resolve(DIRECTORY),
                        config.metrics().series(),
                        new RemoteOutputs.Goals(nodes, config.metrics().forward(), out.egress()),
                        config.access().isLegacy());
        this.alerts = new NodeAlerts(vertx, metrics, out.alertEntries(), outside, config.ways());
        this.topics = config.metrics().topics(vertx, outside, nodes.node());
        metrics.register(registry);
    }

    /** Returns {@code http} with the metrics and alerting routes added. */
    public SharedHttp serve(SharedHttp http, String version) {
        return http.with(metrics.handlers(http.callers(), http.bodies(), alerts, version))
                .with(alerts.handlers(http.callers(), http.bodies(), version));
    }

    /** The dispatcher for the outbound calls of partitions, including calls to alerting. */
    public Outside outside() {
        return alerts.outside();
    }

    /** Starts scraping; {@code port} is the HTTP port. */
    public void start(int port) {
        String instance = config.http().settings().address().withPort(port);
        metrics.start(instance, registry::scrape, topics);
    }

    public Future<Void> stop() {
        return alerts.stop().transform(done -> metrics.stop());
    }
}

package io.windlass.server;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.kafkawire.SharedWire;
import io.windlass.edge.kafkawire.WireNodes;
import io.windlass.edge.kafkawire.WireSettings;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.listener.PortVerticle;
import io.windlass.edge.listener.ReplyRoom;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.RunService;
import java.util.List;
import java.util.Optional;

/**
 * The port for Kafka's clients.
 *
 * @param settings empty if the port is disabled
 * @param features all features, one of which provides the topics
 * @param service executes the requests
 * @param servers deploys the port's servers
 * @param nodes where clients find the cluster
 */
record QueuePort(
        Optional<WireSettings> settings,
        List<Feature<?>> features,
        RunService service,
        PortServers servers,
        WireNodes nodes) {

    /** Completes with the port, 0 if there is none. */
    Future<Integer> deploy(MeterRegistry registry, SharedHttp http, OpenConnections all, ReplyRoom replies) {
        if (settings.isEmpty()) {
            return Future.succeededFuture(0);
        }
        SharedWire shared = SharedWire.of(registry, http.callers(), all, http.bodies(), replies, nodes);
        return servers.deploy(
                "Kafka protocol",
                () -> shared.server(settings.get(), features, service),
                PortVerticle::port,
                settings.get().address());
    }
}

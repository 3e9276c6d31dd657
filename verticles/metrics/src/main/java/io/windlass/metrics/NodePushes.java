package io.windlass.metrics;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.http.handler.DescribedHandler;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.alerting.Entries;
import io.windlass.metrics.api.ApiHandler;
import io.windlass.metrics.api.PushHandlers;
import io.windlass.metrics.api.Workers;
import io.windlass.metrics.ingest.push.LeaderPushes;
import io.windlass.metrics.ingest.push.Pushgateway;
import java.util.List;

/** Connects the pushed groups on the log to the samples of a node. */
final class NodePushes {
    private static final int WORKERS = 4;

    private final Vertx vertx;
    private final Metrics metrics;
    private final Pushgateway gateway;
    private final LeaderPushes led;

    NodePushes(Vertx vertx, Metrics metrics, Entries entries) {
        this.vertx = vertx;
        this.metrics = metrics;
        this.gateway = new Pushgateway(entries, metrics.write(), System::currentTimeMillis);
        this.led = new LeaderPushes(vertx, gateway, metrics.nodes()::isLeading);
    }

    List<DescribedHandler> handlers(HttpGate gate, MemoryPool bodies) {
        Workers workers = new Workers(vertx, "samples-pushes", WORKERS);
        return new PushHandlers(
                        new ApiHandler.Shared("metrics", gate, bodies, workers),
                        gateway,
                        metrics.write(),
                        metrics.forwarder())
                .all();
    }

    Future<Void> stop() {
        return led.stop();
    }
}

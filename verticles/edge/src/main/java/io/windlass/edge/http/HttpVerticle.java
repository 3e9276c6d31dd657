package io.windlass.edge.http;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.handler.BodyReservation;
import io.windlass.edge.http.handler.EventSources;
import io.windlass.edge.http.handler.HeavyWork;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.PathTrie;
import io.windlass.edge.http.handler.RequestRouter;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.http.pages.DocsPages;
import io.windlass.edge.http.pages.NodePages;
import io.windlass.edge.http.pages.NodeStatus;
import io.windlass.edge.http.push.Conversations;
import io.windlass.edge.http.socket.StreamHandler;
import io.windlass.edge.listener.Certificates;
import io.windlass.edge.overload.AdaptiveLimit;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server for HTTP/1.1 on one event loop; instances with the same settings share the port.
 *
 * <p>It answers the requests of a connection in order.
 */
public final class HttpVerticle extends VerticleBase {
    /** The shutdown grace period for requests in flight. */
    private static final int FINISH_SECONDS = 3;

    private final HttpSettings settings;
    private final List<Feature<?>> features;
    private final Service service;
    private final NodeStatus status;
    private final SharedHttp shared;
    private final Connections connections;
    private final Conversations conversations;
    private final PathTrie<HttpHandler> handlers = new PathTrie<>();
    private Optional<HttpServer> server = Optional.empty();
    private int port;

    /**
     * Creates the server without starting it.
     *
     * @param settings its address and limits
     * @param features the features to serve
     * @param service executes the requests
     * @param status backs the node's status and operator pages
     * @param shared state shared by all HTTP servers of the node
     */
    public HttpVerticle(
            HttpSettings settings, List<Feature<?>> features, Service service, NodeStatus status, SharedHttp shared) {
        this.settings = settings;
        this.features = List.copyOf(features);
        this.service = service;
        this.status = status;
        this.shared = shared;
        this.connections = new Connections(
                shared.connections(), shared.userStreams(), settings.sizes(), settings.times(), shared.callers());
        this.conversations = new Conversations(
                service, shared, connections, settings.stream().messageBytes());
    }

    @Override
    public Future<?> start() {
        int body = settings.sizes().body();
        FeatureHandlers ofFeatures = new FeatureHandlers(
                service, shared, connections, conversations, new HeavyWork(vertx, shared.heavy()), body);
        features.forEach(feature -> ofFeatures.add(feature, handlers));
        RequestRouter router = new RequestRouter(vertx, handlers, shared, service, settings.origins());
        new NodePages(vertx, status, shared, features).addTo(router, connections);
        new DocsPages(status, features, shared.more()).addTo(router);
        router.add(
                "GET",
                "/v1/stream",
                new StreamHandler(handlers, shared.callers(), settings.stream(), connections, new AtomicInteger()));
        shared.more().forEach(one -> router.add(one.path().method(), one.path().path(), one.handler()));
        vertx.setPeriodic(connections.lookMillis(), turn -> connections.look(System.nanoTime()));
        AdaptiveLimit bodies = new AdaptiveLimit(System::nanoTime);
        return vertx.createHttpServer(settings.options())
                .connectionHandler(connection -> {
                    BodyReservation.limit(connection, bodies);
                    connections.opened(connection);
                })
                .requestHandler(request -> {
                    long startNanos = System.nanoTime();
                    connections.asked(request, startNanos);
                    EventSources.mark(request);
                    router.serve(request, startNanos);
                })
                .invalidRequestHandler(router::refuseUnreadable)
                .listen(settings.socket())
                .compose(listening -> Certificates.show(vertx, settings.tls(), listening::updateSSLOptions)
                        .map(listening))
                .onSuccess(this::listens);
    }

    /**
     * Disconnects live clients gradually, then stops accepting connections and closes each one when
     * its last request has been answered.
     */
    @Override
    public Future<?> stop() {
        return conversations.sendAway(vertx).compose(done -> close());
    }

    private Future<Void> close() {
        connections.leave();
        return server.map(open -> open.shutdown(FINISH_SECONDS, TimeUnit.SECONDS))
                .orElse(Future.succeededFuture());
    }

    /** The port it listens on once it is deployed. */
    public int port() {
        return port;
    }

    private void listens(HttpServer listening) {
        server = Optional.of(listening);
        port = listening.actualPort();
    }
}

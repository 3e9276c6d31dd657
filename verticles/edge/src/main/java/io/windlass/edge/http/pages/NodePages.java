package io.windlass.edge.http.pages;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.access.Credentials;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.handler.RequestRouter;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.feature.Feature;
import java.util.List;
import java.util.Optional;

/** The public pages of every node. Used on event loops. */
public record NodePages(Vertx vertx, NodeStatus status, SharedHttp shared, List<Feature<?>> features) {
    private static final Document LIVE = out -> out.text("status", "live");

    /** The console's content security policy: it loads only same-origin resources, and the tiles of maps. */
    private static final String OWN_FILES_ONLY =
            "default-src 'self'; base-uri 'none'; frame-ancestors 'none'; img-src 'self' data:";

    /** The most segments that an address has below {@code /console/}. */
    private static final int CONSOLE_DEPTH = 6;

    private static final Problem NO_FILE = Problem.of(ProblemKind.NOT_FOUND, "the console has no such page: see /");

    public void addTo(RequestRouter router, Connections connections) {
        HttpHandler console = (request, values, startNanos) -> console(request, values);
        router.add("GET", "/", console);
        // The template functions graphLink and tableLink lead here, as in Prometheus.
        router.add("GET", "/graph", console);
        String path = "/console";
        for (int depth = 0; depth <= CONSOLE_DEPTH; depth++) {
            router.add("GET", path, console);
            router.add("GET", path + "/", console);
            path += "/{segment" + depth + "}";
        }
        router.add("GET", "/v1/console/live", new LiveHandler(vertx, status, connections));
        router.add("GET", "/health/live", (request, values, startNanos) -> json(request.response(), LIVE));
        router.add("GET", "/health/ready", (request, values, startNanos) -> ready(request));
        router.add("GET", "/v1/info", (request, values, startNanos) -> info(request));
        router.add("GET", "/metrics", (request, values, startNanos) -> metrics(request));
        new GuardedPages(status, shared.callers()).addTo(router);
        router.add("GET", "/problems/{code}", new ProblemPages(features));
    }

    private void info(HttpServerRequest request) {
        Credentials credentials = Responder.authorization(request);
        boolean mayBeKnown =
                shared.callers().isOpen() || credentials.authorization().isPresent();
        json(request.response(), mayBeKnown && isOperator(request) ? status.infoForOperator() : status.info());
    }

    /** The gate counts and logs a wrong key, as on every other route. */
    private boolean isOperator(HttpServerRequest request) {
        HttpGate.Entry entry = new HttpGate(shared.callers()).identify(request);
        Principal sender = entry.caller().principal();
        return entry.refusal().isEmpty()
                && Permission.of(Grant.CLUSTER, Endpoint.Scope.OPERATE)
                        .refusal(sender)
                        .isEmpty()
                && shared.callers().mayRunCluster(sender);
    }

    private void console(HttpServerRequest request, List<String> path) {
        PageWork.FILES.serve(
                request,
                () -> status.console(path),
                found -> found.ifPresentOrElse(
                        asset -> send(request, asset), () -> Responder.send(request.response(), NO_FILE)));
    }

    private void send(HttpServerRequest request, Asset asset) {
        String tiles = status.tileOrigin().map(origin -> " " + origin).orElse("");
        request.response().putHeader("Content-Security-Policy", OWN_FILES_ONLY + tiles);
        asset.send(request);
    }

    /**
     * A system that refuses writes leaves the node ready: a load balancer would otherwise take away
     * the wallet too, and the way to delete data. A probe for one system names it.
     */
    private void ready(HttpServerRequest request) {
        List<String> asked = request.params().getAll("system");
        List<NodeStatus.RefusedWrites> refused = status.refusedWrites();
        Optional<Problem> trouble = status.trouble().map(Problem::of).or(() -> troubleOf(asked, refused));
        if (trouble.isPresent()) {
            Responder.send(request.response(), trouble.get());
            return;
        }
        json(request.response(), out -> {
            out.text("status", "ready");
            if (!refused.isEmpty()) {
                out.list("refusing_writes", refused);
            }
        });
    }

    private Optional<Problem> troubleOf(List<String> systems, List<NodeStatus.RefusedWrites> refused) {
        if (!status.systems().containsAll(systems)) {
            String known = String.join(", ", status.systems());
            return Optional.of(Problem.of(ProblemKind.NOT_FOUND, "the systems of this node are " + known));
        }
        return refused.stream()
                .filter(one -> systems.contains(one.system()))
                .findFirst()
                .map(one -> Problem.of(new Unavailable(Unavailable.Reason.STORAGE_FULL, one.detail())));
    }

    /** Rendering all series takes milliseconds. */
    private void metrics(HttpServerRequest request) {
        PageWork.METERS.serve(
                request,
                () -> Buffer.buffer(shared.registry().scrape()),
                text -> Responder.send(request.response(), 200, MediaTypes.METRICS, text));
    }

    static void json(HttpServerResponse response, Document document) {
        Responder.send(response, 200, MediaTypes.JSON, JsonWriter.write(document));
    }
}

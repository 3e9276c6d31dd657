package io.windlass.edge.http.handler;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.access.Credentials;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.partition.Service;
import java.util.Optional;

/** Routes each HTTP request to its {@link HttpHandler}. Used on event loops. */
public final class RequestRouter {
    private final PathTrie<HttpHandler> handlers;
    private final SharedHttp shared;
    private final Service service;
    private final HttpMeters.EndpointMeter other;

    /**
     * Creates the router of one server.
     *
     * @param handlers the routes, filled before the server starts
     * @param service the service that the handlers call
     */
    public RequestRouter(PathTrie<HttpHandler> handlers, SharedHttp shared, Service service) {
        this.handlers = handlers;
        this.shared = shared;
        this.service = service;
        this.other = shared.meters().ofOthers(service);
    }

    /** Serves a request whose headers were read at {@code startNanos}. */
    public void serve(HttpServerRequest request, long startNanos) {
        Responder.attempt(request.response(), () -> open(request, startNanos));
    }

    /** Answers a request that the parser could not read. */
    public void refuseUnreadable(HttpServerRequest request) {
        refuse(request, Refusals.ofUnreadable(request), System.nanoTime());
    }

    private void open(HttpServerRequest request, long startNanos) {
        Optional<Problem> foreign = ForeignPages.refusal(request);
        if (foreign.isPresent() && !isKnownPage(request)) {
            refuse(request, foreign.get(), startNanos);
            return;
        }
        // Each endpoint for GET takes HEAD as well (RFC 9110, 9.1): Vert.x leaves the body out of
        // the answer.
        HttpMethod asked = request.method();
        HttpMethod method = asked.equals(HttpMethod.HEAD) ? HttpMethod.GET : asked;
        PathTrie.Match<HttpHandler> match = handlers.find(method.name(), path(request));
        if (match instanceof PathTrie.Match.Found<HttpHandler> found) {
            found.target().timedAs().ifPresent(name -> time(name, request, startNanos));
            found.target().open(request, found.values(), startNanos);
        } else {
            refuse(request, Refusals.ofPath(request, match), startNanos);
        }
    }

    /** Whether the request carries a valid page token. */
    private boolean isKnownPage(HttpServerRequest request) {
        Credentials credentials = Responder.authorization(request);
        return credentials.token().isPresent() && shared.callers().find(credentials).isPresent();
    }

    private void time(String name, HttpServerRequest request, long startNanos) {
        HttpMeters.EndpointMeter meter = shared.meters().of(name, service);
        HttpServerResponse response = request.response();
        response.bodyEndHandler(sent -> meter.answered(response.getStatusCode(), startNanos));
    }

    /**
     * Returns the path, or an empty string if the request target has none, as in {@code OPTIONS *}.
     */
    private static String path(HttpServerRequest request) {
        String path = request.path();
        return path == null ? "" : path;
    }

    private void refuse(HttpServerRequest request, Problem problem, long startNanos) {
        other.answered(Responder.send(request.response(), problem), startNanos);
    }
}

package io.windlass.edge.http.handler;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.partition.Service;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Routes each HTTP request to its {@link HttpHandler}. Used on event loops.
 *
 * <pre>
 *   request --an endpoint, and no Origin-------------------------------> its handler
 *      \--> Vert.x Web: CORS --> pages, the API of metrics --> endpoints --> 404, 405
 * </pre>
 */
public final class RequestRouter {
    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");
    private static final String START = "startNanos";
    private static final String ALLOWED = "allowed";

    private final PathTrie<HttpHandler> endpoints;
    private final SharedHttp shared;
    private final Service service;
    private final HttpMeters.EndpointMeter other;
    private final ForeignPages foreign;
    private final HeavyWork heavy;
    private final Router web;

    /**
     * Creates the router of one server.
     *
     * @param endpoints the routes of features, filled before the server starts
     * @param service the service that the handlers call
     * @param origins the sites whose pages may call without a token
     */
    public RequestRouter(
            Vertx vertx, PathTrie<HttpHandler> endpoints, SharedHttp shared, Service service, List<String> origins) {
        this.endpoints = endpoints;
        this.shared = shared;
        this.service = service;
        this.other = shared.meters().ofOthers(service);
        this.foreign = new ForeignPages(shared.callers(), origins);
        this.heavy = new HeavyWork(vertx, shared.heavy());
        this.web = Router.router(vertx);
        web.route().useNormalizedPath(false).handler(context -> {
            context.put(START, System.nanoTime());
            foreign.admit(context).ifPresent(problem -> refuse(context, problem));
        });
        web.route().last().useNormalizedPath(false).handler(this::toEndpoint);
        web.route().failureHandler(this::failed);
        web.errorHandler(400, this::failed).errorHandler(404, this::failed);
    }

    /**
     * Adds a route outside the table of endpoints. It matches the path that tokens are checked on.
     */
    public void add(String method, String path, HttpHandler handler) {
        List<String> names =
                PARAMETER.matcher(path).results().map(one -> one.group(1)).toList();
        boolean isOpenEnded = handler.takesRestOfPath();
        Route route = isOpenEnded
                ? web.routeWithRegex(PARAMETER.matcher(path).replaceAll("(?<$1>.+)"))
                : web.route(PARAMETER.matcher(path).replaceAll(":$1"));
        route.useNormalizedPath(false).handler(context -> {
            HttpServerRequest request = context.request();
            if (!isOpenEnded && request.path().endsWith("/") != path.endsWith("/")) {
                context.next();
            } else if (method(request).equals(method)) {
                open(request, handler, names.stream().map(context::pathParam).toList(), context.get(START));
            } else {
                context.put(ALLOWED, allowed(context, Set.of(method))).next();
            }
        });
    }

    /** Serves a request whose headers were read at {@code startNanos}. */
    public void serve(HttpServerRequest request, long startNanos) {
        Responder.attempt(request.response(), () -> {
            if (!ForeignPages.isOfBrowser(request)
                    && find(request) instanceof PathTrie.Match.Found<HttpHandler> found) {
                open(request, found.target(), found.values(), startNanos);
            } else {
                web.handle(request);
            }
        });
    }

    /** Answers a request that the parser could not read. */
    public void refuseUnreadable(HttpServerRequest request) {
        other.answered(Responder.send(request.response(), Refusals.ofUnreadable(request)), System.nanoTime());
    }

    private PathTrie.Match<HttpHandler> find(HttpServerRequest request) {
        // The target of OPTIONS * has no path.
        return endpoints.find(method(request), request.path() == null ? "" : request.path());
    }

    /** Each route for GET takes HEAD as well (RFC 9110, 9.1): Vert.x leaves the body out. */
    private static String method(HttpServerRequest request) {
        return (request.method().equals(HttpMethod.HEAD) ? HttpMethod.GET : request.method()).name();
    }

    private void toEndpoint(RoutingContext context) {
        HttpServerRequest request = context.request();
        PathTrie.Match<HttpHandler> match = find(request);
        if (match instanceof PathTrie.Match.Found<HttpHandler> found) {
            open(request, found.target(), found.values(), context.get(START));
            return;
        }
        Set<String> allowed = allowed(
                context, match instanceof PathTrie.Match.OtherMethod<HttpHandler> known ? known.allowed() : Set.of());
        refuse(
                context,
                Refusals.ofPath(request, allowed.isEmpty() ? match : new PathTrie.Match.OtherMethod<>(allowed)));
    }

    private static Set<String> allowed(RoutingContext context, Set<String> more) {
        Set<String> allowed = context.get(ALLOWED, new TreeSet<>());
        allowed.addAll(more);
        return allowed;
    }

    private void failed(RoutingContext context) {
        if (context.statusCode() >= 500) {
            Responder.fail(context.response(), context.failure());
        } else {
            refuse(context, Refusals.ofTarget(context.request(), context.statusCode()));
        }
    }

    private void open(HttpServerRequest request, HttpHandler handler, List<String> values, long startNanos) {
        handler.timedAs().ifPresent(name -> time(name, request, startNanos));
        handler.open(KeyedRequest.of(request, handler, service, heavy), values, startNanos);
    }

    private void time(String name, HttpServerRequest request, long startNanos) {
        HttpMeters.EndpointMeter meter = shared.meters().of(name, service);
        HttpServerResponse response = request.response();
        response.bodyEndHandler(sent -> meter.answered(response.getStatusCode(), startNanos));
    }

    private void refuse(RoutingContext context, Problem problem) {
        other.answered(Responder.send(context.response(), problem), context.get(START, System.nanoTime()));
    }
}

package io.windlass.edge.http.handler;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.CorsHandler;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.Credentials;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.partition.Freshness;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which pages of other sites may call the node: those with a token, and those of listed
 * origins. They get the headers of CORS. Others may not write, which prevents cross-site request
 * forgery.
 *
 * <p>Browsers send simple requests and open WebSockets to any address, and say in {@code
 * Sec-Fetch-Site} (Fetch Metadata) or {@code Origin} (RFC 6454) where the page is from. Other
 * clients send neither header and are unaffected.
 */
public final class ForeignPages {
    private static final CharSequence SITE = HttpHeaders.createOptimized("Sec-Fetch-Site");
    private static final Set<String> OWN_SITES = Set.of("same-origin", "none");
    static final Set<HttpMethod> READING = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
    private static final int PREFLIGHT_SECONDS = 600;

    private final Callers callers;
    private final List<String> origins;

    /** Allows every origin, and no cookies: {@link #admit} chooses the requests that it sees. */
    private final CorsHandler cors = CorsHandler.create()
            .allowedMethods(Set.of(HttpMethod.GET, HttpMethod.POST, HttpMethod.PUT, HttpMethod.DELETE))
            .exposedHeaders(Set.of(
                    Freshness.HEADER, "Idempotency-Replayed", KeyedRequest.IGNORED, "Retry-After", "Link", "ETag"))
            .maxAgeSeconds(PREFLIGHT_SECONDS);

    ForeignPages(Callers callers, List<String> origins) {
        this.callers = callers;
        this.origins = origins;
    }

    /** Whether a browser has sent the request. */
    static boolean isOfBrowser(HttpServerRequest request) {
        return request.headers().contains(HttpHeaders.ORIGIN)
                || request.headers().contains(SITE);
    }

    /** Passes the request on to the next route, answers its preflight, or returns a problem. */
    Optional<Problem> admit(RoutingContext context) {
        HttpServerRequest request = context.request();
        String origin = request.headers().get(HttpHeaders.ORIGIN);
        Credentials credentials = Responder.authorization(request);
        boolean isPreflight = request.method().equals(HttpMethod.OPTIONS)
                && request.headers().contains(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD);
        if (!isForeign(request)) {
            context.next();
        } else if ((origin != null && origins.contains(origin))
                || hasValidToken(credentials)
                || (isPreflight && (!callers.isOpen() || announcesCredentials(request)))) {
            // A preflight has no credentials, and allows nothing that needs none.
            cors.handle(context);
        } else if (origin != null && credentials.hasToken() && !callers.isOpen()) {
            // The page must be able to read that its token has expired.
            request.response().putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, "*");
            return new HttpGate(callers).identify(request).refusal().or(ForeignPages::problem);
        } else if (READING.contains(request.method())
                && !isPreflight
                && !request.headers().contains(HttpHeaders.UPGRADE)) {
            context.next();
        } else {
            return problem();
        }
        return Optional.empty();
    }

    private static boolean announcesCredentials(HttpServerRequest preflight) {
        String names = preflight.headers().get(HttpHeaders.ACCESS_CONTROL_REQUEST_HEADERS);
        return names != null && names.contains("authorization");
    }

    private boolean hasValidToken(Credentials credentials) {
        return credentials.hasToken()
                && callers.find(credentials)
                        .filter(caller -> caller.principal().kind() == Principal.Kind.TOKEN)
                        .isPresent();
    }

    /** Returns a problem for a cross-site read that {@link #admit} has not allowed by CORS. */
    public static Optional<Problem> readRefusal(HttpServerRequest request) {
        boolean isAllowed = !request.headers().contains(HttpHeaders.ORIGIN)
                || request.response().headers().contains(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN);
        return isAllowed || !isForeign(request) ? Optional.empty() : problem();
    }

    private static boolean isForeign(HttpServerRequest request) {
        String site = request.headers().get(SITE);
        if (site != null) {
            return !OWN_SITES.contains(site);
        }
        String origin = request.headers().get(HttpHeaders.ORIGIN);
        String host = request.headers().get(HttpHeaders.HOST);
        return origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(host);
    }

    private static Optional<Problem> problem() {
        return Optional.of(Problem.of(
                ProblemKind.FORBIDDEN,
                "the request comes from a web page of another site: give it a token"
                        + " from POST /v1/tokens, list the site in http.origins, or"
                        + " send the request from a program"));
    }
}

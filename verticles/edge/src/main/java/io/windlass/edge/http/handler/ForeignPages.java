package io.windlass.edge.http.handler;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import java.util.Optional;
import java.util.Set;

/**
 * Protects against cross-site request forgery.
 *
 * <p>Browsers send simple requests and open WebSockets to any address, and say in {@code
 * Sec-Fetch-Site} (Fetch Metadata) or {@code Origin} (RFC 6454) where the page is from. Other
 * clients send neither header and are unaffected.
 */
public final class ForeignPages {
    private static final CharSequence SITE = HttpHeaders.createOptimized("Sec-Fetch-Site");
    private static final Set<String> OWN_SITES = Set.of("same-origin", "none");
    private static final Set<HttpMethod> READING =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private ForeignPages() {}

    /** Returns a problem for a cross-site request that writes or opens a WebSocket. */
    public static Optional<Problem> refusal(HttpServerRequest request) {
        boolean isReading =
                READING.contains(request.method())
                        && !request.headers().contains(HttpHeaders.UPGRADE);
        return isReading || !isForeign(request) ? Optional.empty() : Optional.of(problem());
    }

    /**
     * Returns a problem for a cross-site read of a same-origin resource, unless it has a page
     * token.
     */
    public static Optional<Problem> readRefusal(HttpServerRequest request) {
        boolean hasOrigin = request.headers().contains(HttpHeaders.ORIGIN);
        boolean isKnown = Responder.authorization(request).token().isPresent();
        return hasOrigin && !isKnown && isForeign(request)
                ? Optional.of(problem())
                : Optional.empty();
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

    private static Problem problem() {
        return Problem.of(
                ProblemKind.FORBIDDEN,
                "the request comes from a web page of another site: open the page from this node,"
                        + " give it a token from POST /v1/tokens, or send the request from a"
                        + " program");
    }
}

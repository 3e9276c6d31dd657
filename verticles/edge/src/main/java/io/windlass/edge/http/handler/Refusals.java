package io.windlass.edge.http.handler;

import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.edge.request.QueryString;

/**
 * Builds the problems for requests that reach no endpoint, and sets the matching response headers.
 */
public final class Refusals {
    private Refusals() {}

    /** Returns the problem for a request that matches no route. */
    public static Problem ofPath(HttpServerRequest request, PathTrie.Match<HttpHandler> match) {
        if (match instanceof PathTrie.Match.OtherMethod<HttpHandler> known) {
            String allowed = String.join(", ", known.allowed()).replace("GET", "GET, HEAD");
            request.response().putHeader(HttpHeaders.ALLOW, allowed);
            return Problem.of(ProblemKind.METHOD_NOT_ALLOWED, "the path takes " + allowed);
        } else if (match instanceof PathTrie.Match.BadEncoding<HttpHandler>) {
            return Problem.of(ProblemKind.ofMalformed(QueryString.MALFORMED), "the path is not percent-encoded UTF-8");
        }
        return Problem.of(ProblemKind.NOT_FOUND, "there is nothing at this path");
    }

    /** Returns the problem for a target or a header that Vert.x Web refuses with {@code status}. */
    static Problem ofTarget(HttpServerRequest request, int status) {
        if (status == ProblemKind.FORBIDDEN.status()) {
            return Problem.of(ProblemKind.FORBIDDEN, "the header Origin is not valid");
        }
        if (status == ProblemKind.NOT_FOUND.status()) {
            return ofPath(request, new PathTrie.Match.Absent<>());
        }
        return request.uri().contains("%")
                ? Problem.of(
                        ProblemKind.ofMalformed(QueryString.MALFORMED),
                        "the path or the query is not percent-encoded UTF-8")
                : Problem.of(ProblemKind.BAD_REQUEST, "the request needs a path and a valid header Host");
    }

    /** Returns the problem for a body timeout. The unread rest makes the connection unusable. */
    public static Problem ofSlowBody(HttpServerRequest request) {
        request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        return Problem.of(ProblemKind.REQUEST_TIMEOUT, "the body did not arrive in time");
    }

    /** Returns the problem for an unparsable request, after which the connection is unusable. */
    public static Problem ofUnreadable(HttpServerRequest request) {
        Throwable cause = request.decoderResult().cause();
        ProblemKind kind = ProblemKind.BAD_REQUEST;
        if (cause instanceof TooLongHttpLineException) {
            kind = ProblemKind.URI_TOO_LONG;
        } else if (cause instanceof TooLongHttpHeaderException) {
            kind = ProblemKind.HEADERS_TOO_LARGE;
        }
        request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        return Problem.of(kind, kind.title());
    }
}

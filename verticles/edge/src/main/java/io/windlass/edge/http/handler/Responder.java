package io.windlass.edge.http.handler;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.access.Credentials;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.MissingKeyException;
import java.util.Optional;

/** Writes answers to clients, each in one write. Used on the connection's event loop. */
public final class Responder {
    public static final CharSequence POSITION = HttpHeaders.createOptimized(Freshness.HEADER);
    static final CharSequence REPLAYED = HttpHeaders.createOptimized("Idempotency-Replayed");
    private static final CharSequence TRUE = HttpHeaders.createOptimized("true");
    private static final int UNAUTHORIZED = 401;
    private static final int UNAVAILABLE = 503;
    private static final CharSequence AUTHENTICATE = HttpHeaders.createOptimized("WWW-Authenticate");
    private static final CharSequence BEARER = HttpHeaders.createOptimized("Bearer realm=\"windlass\"");

    private Responder() {}

    /** Extracts the credentials of a request. */
    public static Credentials authorization(HttpServerRequest request) {
        String query = request.query() == null ? "" : request.query();
        return new Credentials(
                Optional.ofNullable(request.headers().get(HttpHeaders.AUTHORIZATION)),
                query.contains(Credentials.TOKEN)
                        ? Optional.ofNullable(request.getParam(Credentials.TOKEN))
                        : Optional.empty());
    }

    /** Sends a reply of the service and returns the status. */
    public static int send(HttpServerResponse response, Reply reply) {
        if (!(reply.answer() instanceof Answer.Accepted accepted)) {
            describe(response, reply);
            return send(response, Problem.of(reply.answer()));
        }
        var _ = send(response, reply, MediaTypes.JSON, JsonWriter.write(accepted.document()));
        return accepted.success().status();
    }

    /** Sends a success with its rendered {@code body}; completes when it is written. */
    public static Future<Void> send(HttpServerResponse response, Reply reply, CharSequence type, Buffer body) {
        if (response.ended()) {
            return Future.succeededFuture();
        }
        describe(response, reply);
        int status = ((Answer.Accepted) reply.answer()).success().status();
        return head(response, status, type, body).end(body);
    }

    private static void describe(HttpServerResponse response, Reply reply) {
        if (!reply.positions().isEmpty()) {
            response.headers().add(POSITION, reply.position());
        }
        if (reply.replayed()) {
            response.headers().add(REPLAYED, TRUE);
        }
    }

    /** Sends the results of a batch and returns the status; {@code position} may be empty. */
    public static int send(HttpServerResponse response, String position, Buffer results) {
        if (!position.isEmpty()) {
            response.headers().add(POSITION, position);
        }
        send(response, 200, MediaTypes.JSON, results);
        return 200;
    }

    /** Sends a problem and returns the status. */
    public static int send(HttpServerResponse response, Problem problem) {
        if (response.ended()) {
            return problem.status();
        }
        if (problem.retryAfterSeconds() > 0) {
            String seconds = Long.toString(problem.retryAfterSeconds());
            response.headers().set(HttpHeaders.RETRY_AFTER, seconds);
        }
        if (problem.status() == UNAUTHORIZED) {
            response.headers().set(AUTHENTICATE, BEARER);
        }
        if (problem.status() == UNAVAILABLE && EventSources.isMarked(response)) {
            response.headers().set(HttpHeaders.CACHE_CONTROL, "no-store");
            send(
                    response,
                    200,
                    EventSources.MEDIA_TYPE,
                    EventSources.retry(
                            problem.retryAfterSeconds(), problem.kind().code()));
        } else {
            send(response, problem.status(), MediaTypes.PROBLEM, JsonWriter.write(problem));
        }
        return problem.status();
    }

    /**
     * Sends a body, or its length only if the request was {@code HEAD}. Ignores a disconnected
     * client, and does nothing if the response has already ended.
     */
    public static void send(HttpServerResponse response, int status, CharSequence type, Buffer body) {
        if (response.ended()) {
            return;
        }
        head(response, status, type, body).end(body);
    }

    private static HttpServerResponse head(HttpServerResponse response, int status, CharSequence type, Buffer body) {
        response.setStatusCode(status);
        response.headers()
                .set(HttpHeaders.CONTENT_TYPE, type)
                .set(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
        return response;
    }

    /** Logs {@code exception}, sends a generic error response and returns its status. */
    public static int fail(HttpServerResponse response, Throwable exception) {
        if (exception instanceof MissingKeyException locked) {
            return send(response, Problem.of(locked.answer()));
        }
        InternalErrors.HTTP.add(exception);
        return send(response, Problem.FAILED);
    }

    /** Runs {@code part} and turns any exception into an error response. */
    public static void attempt(HttpServerResponse response, Runnable part) {
        try {
            part.run();
        } catch (RuntimeException | Error exception) {
            fail(response, exception);
        }
    }
}

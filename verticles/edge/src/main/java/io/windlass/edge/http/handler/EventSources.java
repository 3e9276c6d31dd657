package io.windlass.edge.http.handler;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.concurrent.TimeUnit;

/** Prepares a response for the {@code EventSource} of a browser, and for the proxies before it. */
public final class EventSources {
    public static final String MEDIA_TYPE = "text/event-stream";

    /** Tells nginx to pass each event on at once. It also marks a response that an {@code EventSource} waits for. */
    public static final CharSequence BUFFERING = HttpHeaders.createOptimized("X-Accel-Buffering");

    private EventSources() {}

    /** Marks the response of a request that asks for server-sent events. */
    public static void mark(HttpServerRequest request) {
        if (request.method().equals(HttpMethod.GET)
                && request.headers().contains(HttpHeaders.ACCEPT, MEDIA_TYPE, true)) {
            request.response().putHeader(BUFFERING, "no");
        }
    }

    static boolean isMarked(HttpServerResponse response) {
        return response.headers().contains(BUFFERING);
    }

    /** A whole stream that tells a browser to come again. At any status but 200 it would give up. */
    static Buffer retry(long seconds, String reason) {
        return Buffer.buffer(": " + reason + "\nretry: " + TimeUnit.SECONDS.toMillis(Math.max(1, seconds)) + "\n\n");
    }
}

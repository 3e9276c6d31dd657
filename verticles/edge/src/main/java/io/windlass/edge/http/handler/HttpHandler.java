package io.windlass.edge.http.handler;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.request.KeyUse;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.idempotency.IdempotencyFeature;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Serves the requests to one path and method. Used on event loops. */
public interface HttpHandler {
    /**
     * Begins to serve a request; answers it now or later, once.
     *
     * @param path the path parameters, in order
     * @param startNanos the {@code System.nanoTime} at which the headers were read
     */
    void open(HttpServerRequest request, List<String> path, long startNanos);

    /**
     * The name under which the server records this handler's latency; empty if the handler records
     * it.
     */
    default Optional<String> timedAs() {
        return Optional.empty();
    }

    /** Whether the only path parameter takes the rest of the path, with its slashes. */
    default boolean takesRestOfPath() {
        return false;
    }

    /** The feature that declares the route. */
    default Optional<Feature<?>> owner() {
        return Optional.empty();
    }

    /** The keeper of the route's keys. Only metrics has writing routes outside a feature. */
    default IdempotencyFeature keyNotes() {
        return new IdempotencyFeature(owner().map(Feature::group).orElse("metrics"));
    }

    /**
     * Present if the route stores nothing, and tells whether an earlier answer is still of use. Such a route is
     * executed whenever its key gives no answer.
     */
    default Optional<Predicate<Buffer>> answerCheck() {
        return Optional.empty();
    }

    /** Present if the route writes. It must then pass {@link HttpGate}, and read with a {@link BodyCollector}. */
    default Optional<KeyUse> keyUse(HttpMethod method) {
        return Optional.empty();
    }
}

package io.windlass.perf.bench.load;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;

/**
 * The Vert.x instance that generates load. It has one event loop, to leave the other processors to
 * the node.
 */
public final class Generator {
    private Generator() {}

    public static Vertx vertx() {
        return Vertx.vertx(new VertxOptions().setPreferNativeTransport(true).setEventLoopPoolSize(1));
    }
}

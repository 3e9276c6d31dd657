package io.windlass.perf.bench.load;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.function.Supplier;

/**
 * The Vert.x instance that generates load. It has one event loop, to leave the other processors to
 * the node.
 */
public final class Generator {
    public static final Vertx VERTX =
            Vertx.vertx(new VertxOptions().setPreferNativeTransport(true).setEventLoopPoolSize(1));

    static final Context LOOP = VERTX.getOrCreateContext();

    private Generator() {}

    /** Runs an action on the event loop. */
    static <T> Future<T> onLoop(Supplier<Future<T>> action) {
        return Future.future(
                promise -> LOOP.runOnContext(nothing -> action.get().onComplete(promise)));
    }
}

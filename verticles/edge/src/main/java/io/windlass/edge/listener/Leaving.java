package io.windlass.edge.listener;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for connections to drain during shutdown. */
public final class Leaving {
    private static final long PERIOD_MILLIS = 50;

    private Leaving() {}

    /**
     * Completes when all clients have left, or the time is up. Called on the server's event loop.
     *
     * @param haveLeft closes finished connections and returns whether none remain
     */
    public static Future<Void> within(Vertx vertx, Duration time, BooleanSupplier haveLeft) {
        Promise<Void> left = Promise.promise();
        long endNanos = System.nanoTime() + time.toNanos();
        vertx.setPeriodic(1, PERIOD_MILLIS, turn -> {
            if (haveLeft.getAsBoolean() || System.nanoTime() - endNanos > 0) {
                vertx.cancelTimer(turn);
                left.tryComplete();
            }
        });
        return left.future();
    }
}

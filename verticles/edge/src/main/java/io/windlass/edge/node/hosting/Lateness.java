package io.windlass.edge.node.hosting;

import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Measures the scheduling delay of the calling thread by how late a timer fires. */
final class Lateness {
    private final Vertx vertx;
    private final long periodMillis;
    private final LongConsumer onRun;
    private long dueNanos;

    private Lateness(Vertx vertx, long periodMillis, LongConsumer onRun) {
        this.vertx = vertx;
        this.periodMillis = periodMillis;
        this.onRun = onRun;
    }

    /**
     * Starts measuring; {@code onRun} receives the delay in nanoseconds at most once per period.
     */
    static void measure(Vertx vertx, long periodMillis, LongConsumer onRun) {
        new Lateness(vertx, periodMillis, onRun).wind();
    }

    /** Sets a one-shot timer, so that a delayed loop does not catch up on missed runs. */
    private void wind() {
        dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(periodMillis);
        vertx.setTimer(periodMillis, timer -> {
            onRun.accept(Math.max(0, System.nanoTime() - dueNanos));
            wind();
        });
    }
}

package io.windlass.metrics.ingest.push;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.metrics.config.AlertingException;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refreshes the samples of pushed groups while this node leads, and at once when it takes over. */
public final class LeaderPushes {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderPushes.class);
    private static final long TICK_MILLIS = 1_000;
    private static final int TICKS = 15;

    private final Vertx vertx;
    private final Pushgateway gateway;
    private final BooleanSupplier isLeading;
    private final WorkerExecutor worker;
    private final long timer;
    private volatile Future<?> running = Future.succeededFuture();
    private volatile int ticksLeft;

    public LeaderPushes(Vertx vertx, Pushgateway gateway, BooleanSupplier isLeading) {
        this.vertx = vertx;
        this.gateway = gateway;
        this.isLeading = isLeading;
        this.worker = vertx.createSharedWorkerExecutor("samples-pushed", 1);
        this.timer = vertx.setPeriodic(TICK_MILLIS, each -> tick());
    }

    private void tick() {
        if (running.isComplete()) {
            running = worker.executeBlocking(this::follow);
        }
    }

    private Void follow() {
        int left = isLeading.getAsBoolean() ? ticksLeft : -1;
        try {
            if (left == 0) {
                gateway.refresh();
            } else if (left < 0) {
                gateway.handOver();
            }
            ticksLeft = left < 0 ? 0 : Math.floorMod(left - 1, TICKS);
        } catch (AlertingException unreadable) {
            LOG.debug("the pushed groups cannot be read yet: {}", unreadable.getMessage());
        } catch (IOException trouble) {
            LOG.warn("the pushed groups get no samples: {}", trouble.toString());
            ticksLeft = TICKS;
        }
        return null;
    }

    /** Waits for a running refresh. */
    public Future<Void> stop() {
        vertx.cancelTimer(timer);
        return running.transform(done -> worker.close());
    }
}

package io.windlass.metrics.tsdb;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.edge.overload.TaskLimit;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs the log every second and maintains the blocks. Each task has its own thread, so that
 * compaction does not delay the log. Tasks are unordered: ordered ones share the queue of their caller's context with
 * all other workers, and that queue stops for good at a task whose worker has been closed.
 */
public final class StoreRun {
    private static final Logger LOG = LoggerFactory.getLogger(StoreRun.class);
    private static final int OWN_TENANT = 0;
    private static final long WRITE_MILLIS = 1_000;
    private static final long KEEP_MILLIS = 10_000;

    /** Vert.x warns of work that takes longer. */
    private static final int KEEP_HOURS_MAX = 1;

    private final Vertx vertx;
    private final SampleStores stores;
    private final Callable<Boolean> retention;
    private final LongSupplier ageMillis;
    private final WorkerExecutor writer;
    private final WorkerExecutor keeper;
    private final TaskLimit writes = TaskLimit.ofTimer();
    private final AtomicBoolean isKeeping = new AtomicBoolean();
    private volatile boolean hasFailed;
    private volatile boolean isStopping;
    private volatile List<Long> timers = List.of();

    /**
     * Prepares the tasks.
     *
     * @param retention gives the stores their newest retention; false if it cannot be known
     * @param ageMillis the time by which samples age
     */
    public StoreRun(Vertx vertx, SampleStores stores, Callable<Boolean> retention, LongSupplier ageMillis) {
        this.ageMillis = ageMillis;
        this.retention = retention;
        this.vertx = vertx;
        this.stores = stores;
        this.writer = vertx.createSharedWorkerExecutor("samples-log", 1);
        this.keeper = vertx.createSharedWorkerExecutor("samples-files", 1, KEEP_HOURS_MAX, TimeUnit.HOURS);
    }

    public void start() {
        // The retention may have changed, and days have aged, while the node was away.
        keep();
        timers = List.of(
                vertx.setPeriodic(WRITE_MILLIS, timer -> write()), vertx.setPeriodic(KEEP_MILLIS, timer -> keep()));
    }

    private void write() {
        if (stores.room().isTight() && stores.room().refusal().isEmpty()) {
            keep();
        }
        writes.tryStart(() -> writer.executeBlocking(
                        () -> {
                            stores.write();
                            // Opens the node's own store, so that a failure is logged.
                            stores.of(OWN_TENANT);
                            hasFailed = false;
                            return null;
                        },
                        false)
                .onFailure(this::failed));
    }

    private void keep() {
        if (isKeeping.compareAndSet(false, true)) {
            keeper.executeBlocking(
                            () -> {
                                boolean isKnown = false;
                                try {
                                    isKnown = retention.call();
                                } catch (IOException full) {
                                    failed(full);
                                }
                                stores.maintain(
                                        isKnown ? OptionalLong.of(ageMillis.getAsLong()) : OptionalLong.empty());
                                return null;
                            },
                            false)
                    .onFailure(this::failed)
                    .onComplete(done -> isKeeping.set(false));
        }
    }

    private void failed(Throwable problem) {
        // The stop interrupts a compaction, which the next start repeats.
        if (!hasFailed && !isStopping) {
            hasFailed = true;
            LOG.error("samples cannot be written: {}", problem.toString());
        }
    }

    /** Flushes and closes the files. */
    public Future<Void> stop() {
        isStopping = true;
        timers.forEach(vertx::cancelTimer);
        return writer.<Void>executeBlocking(
                        () -> {
                            stores.close();
                            return null;
                        },
                        false)
                .transform(done -> writer.close())
                .transform(done -> keeper.close());
    }
}

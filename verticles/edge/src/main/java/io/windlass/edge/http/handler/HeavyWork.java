package io.windlass.edge.http.handler;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.kernel.feature.Priority;
import java.util.concurrent.Callable;

/**
 * Moves work that would block an event loop (the JSON of large bodies) to worker threads. All
 * servers of a node share the pool, which has one thread fewer than there are processors, but at
 * least one.
 */
public final class HeavyWork {
    private static final String POOL = "windlass-batches";

    /** Up to this size, the hand-off to a worker costs more than the work. */
    private static final int LIGHT_BYTES = 16 << 10;

    private final WorkerExecutor workers;
    private final WorkerExecutor others;

    public HeavyWork(Vertx vertx) {
        this(pool(vertx, POOL), pool(vertx, POOL + "-others"));
    }

    private HeavyWork(WorkerExecutor workers, WorkerExecutor others) {
        this.workers = workers;
        this.others = others;
    }

    private static WorkerExecutor pool(Vertx vertx, String name) {
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
        return vertx.createSharedWorkerExecutor(name, threads);
    }

    /** The workers for a feature. The wallet has its own, so that it waits for no other system. */
    public HeavyWork of(Priority priority) {
        return priority == Priority.LEDGER ? this : new HeavyWork(others, others);
    }

    /** Whether work on this many bytes stays on the loop. */
    public static boolean isLight(int bytes) {
        return bytes <= LIGHT_BYTES;
    }

    /**
     * Runs {@code work} inline if {@code bytes} is small, else on a worker; completes on the
     * calling loop.
     */
    public <T> Future<T> run(int bytes, Callable<T> work) {
        if (!isLight(bytes)) {
            return workers.executeBlocking(work, false);
        }
        try {
            return Future.succeededFuture(work.call());
        } catch (Exception e) {
            return Future.failedFuture(e);
        }
    }
}

package io.windlass.edge.http.batch;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.concurrent.Callable;

/**
 * Moves work that would block an event loop (the JSON of large batches) to worker threads. All
 * servers of a node share the pool, which has one thread fewer than there are processors, but at
 * least one.
 */
public final class HeavyWork {
    private static final String POOL = "windlass-batches";

    /** Up to this size, the hand-off to a worker costs more than the work. */
    private static final int LIGHT_BYTES = 16 << 10;

    private final WorkerExecutor workers;

    public HeavyWork(Vertx vertx) {
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
        this.workers = vertx.createSharedWorkerExecutor(POOL, threads);
    }

    /**
     * Runs {@code work} inline if {@code bytes} is small, else on a worker; completes on the
     * calling loop.
     */
    public <T> Future<T> run(int bytes, Callable<T> work) {
        if (bytes > LIGHT_BYTES) {
            return workers.executeBlocking(work, false);
        }
        try {
            return Future.succeededFuture(work.call());
        } catch (Exception e) {
            return Future.failedFuture(e);
        }
    }
}

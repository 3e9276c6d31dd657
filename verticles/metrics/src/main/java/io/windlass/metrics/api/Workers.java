package io.windlass.metrics.api;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.metrics.promql.QueryException;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/** A small worker pool with a bounded queue. Thread-safe. */
public final class Workers {
    private static final int WAITING_MAX = 1_000;

    private final WorkerExecutor threads;
    private final AtomicInteger waiting = new AtomicInteger();

    public Workers(Vertx vertx, String name) {
        int count = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
        this.threads = vertx.createSharedWorkerExecutor(name, count);
    }

    /** Runs {@code work}, and turns client and disk errors into HTTP answers. */
    Future<ApiAnswer> run(Callable<ApiAnswer> work) {
        if (waiting.incrementAndGet() > WAITING_MAX) {
            waiting.decrementAndGet();
            return answer(ApiEnvelope::busy);
        }
        return threads.executeBlocking(() -> attempt(work), false)
                .onComplete(done -> waiting.decrementAndGet());
    }

    private static ApiAnswer attempt(Callable<ApiAnswer> work) throws Exception {
        try {
            return work.call();
        } catch (QueryException refused) {
            return ApiEnvelope.refused(refused);
        } catch (WireException malformed) {
            return ApiAnswer.text(ApiAnswer.BAD_REQUEST, malformed.getMessage());
        } catch (IOException trouble) {
            return ApiEnvelope.failed(trouble.getMessage());
        }
    }

    private static Future<ApiAnswer> answer(Callable<ApiAnswer> made) {
        try {
            return Future.succeededFuture(made.call());
        } catch (Exception bug) {
            return Future.failedFuture(bug);
        }
    }
}

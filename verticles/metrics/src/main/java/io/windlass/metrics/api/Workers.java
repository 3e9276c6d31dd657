package io.windlass.metrics.api;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A small worker pool with a bounded queue. Thread-safe. */
public final class Workers {
    private static final int WAITING_MAX = 1_000;

    private final WorkerExecutor threads;
    private final AtomicInteger waiting = new AtomicInteger();

    private final AtomicLong waitingBytes = new AtomicLong();

    public Workers(Vertx vertx, String name) {
        this(vertx, name, Math.max(2, halfOfProcessors()));
    }

    public Workers(Vertx vertx, String name, int count) {
        this.threads = vertx.createSharedWorkerExecutor(name, count);
    }

    /** The processors that one kind of work may take from the event loops. */
    public static int halfOfProcessors() {
        return Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    }

    /**
     * Runs {@code work} for a body of {@code bytes}, and turns client and disk errors into HTTP answers.
     * The bodies in the queue stay below
     * {@code bytesMax}, also those whose clients have left and returned their reservation.
     */
    Future<ApiAnswer> run(Callable<ApiAnswer> work, int bytes, long bytesMax) {
        boolean isLong = waiting.incrementAndGet() > WAITING_MAX;
        boolean isLarge = waitingBytes.addAndGet(bytes) > bytesMax;
        Future<ApiAnswer> answer =
                isLong || isLarge ? answer(ApiEnvelope::busy) : threads.executeBlocking(() -> attempt(work), false);
        return answer.andThen(done -> {
            waiting.decrementAndGet();
            waitingBytes.addAndGet(-bytes);
        });
    }

    private static ApiAnswer attempt(Callable<ApiAnswer> work) throws Exception {
        try {
            return work.call();
        } catch (QueryException refused) {
            return ApiEnvelope.refused(refused);
        } catch (WireException malformed) {
            return ApiAnswer.text(ApiAnswer.BAD_REQUEST, malformed.getMessage());
        } catch (IOException | UncheckedIOException trouble) {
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

package io.windlass.perf.bench.load;

import io.vertx.core.Future;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Lets the main thread wait for results from event loops. */
public final class Waits {
    private static final int MINUTES = 30;

    private Waits() {}

    /** Waits for the result; throws a {@link BenchException} with the cause on failure. */
    public static <T> T on(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException e) {
            throw new BenchException("the load broke off: " + e.getCause(), e);
        } catch (InterruptedException | TimeoutException e) {
            throw new BenchException("the load did not end", e);
        }
    }
}

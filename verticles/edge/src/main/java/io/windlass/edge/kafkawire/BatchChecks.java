package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/**
 * Checks compressed and large batches on the workers that all connections share. A connection has one short
 * turn at a time, so that a producer of huge batches delays others by one batch at most. Used on
 * one event loop.
 */
final class BatchChecks {
    private static final long TURN_NANOS = 2_000_000;
    private static final int PROCESSORS_PER_WORKER = 4;
    private static final int LOOP_BYTES_MAX = 2 << 20;

    /** The place of the byte with the codec in a record batch, and its bits there. */
    private static final int CODEC_AT = 22;

    private static final int CODEC_BITS = 7;

    private WorkerExecutor workers;

    static boolean isCostly(ByteBuffer batch) {
        return batch.remaining() > LOOP_BYTES_MAX
                || (batch.remaining() > CODEC_AT && (batch.get(batch.position() + CODEC_AT) & CODEC_BITS) != 0);
    }

    /** Runs the checks in order; completes on this event loop with their results. */
    <T> Future<List<T>> run(List<Supplier<T>> checks) {
        Promise<List<T>> done = Promise.promise();
        runOn(checks.iterator(), new ArrayList<>(), done);
        return done.future();
    }

    private <T> void runOn(Iterator<Supplier<T>> left, List<T> results, Promise<List<T>> done) {
        workers()
                .executeBlocking(() -> turn(left, results), false)
                .onFailure(done::fail)
                .onSuccess(isLeft -> {
                    if (isLeft) {
                        runOn(left, results, done);
                    } else {
                        done.complete(results);
                    }
                });
    }

    private static <T> boolean turn(Iterator<Supplier<T>> left, List<T> results) {
        long start = System.nanoTime();
        while (left.hasNext() && System.nanoTime() - start < TURN_NANOS) {
            results.add(left.next().get());
        }
        return left.hasNext();
    }

    /** Vert.x closes the pool with the verticle of this event loop. */
    private WorkerExecutor workers() {
        if (workers == null) {
            int count = Math.max(1, Runtime.getRuntime().availableProcessors() / PROCESSORS_PER_WORKER);
            workers = Vertx.currentContext().owner().createSharedWorkerExecutor("windlass-batches", count);
        }
        return workers;
    }
}

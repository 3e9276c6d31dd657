package io.windlass.edge.http.endpoint;

import io.vertx.core.internal.ContextInternal;
import io.windlass.edge.listener.InternalErrors;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Runs the work for the streams of one event loop in short turns, between which the loop reads its
 * sockets. Netty reads them only when its task queue is empty or its time quantum has ended, so
 * tasks that queue further tasks would delay every request on the loop.
 *
 * <p>Used on that loop.
 */
final class BackgroundTurns {
    private static final long TURN_NANOS = 200_000;
    static final int TURN_TASKS = 16;

    private final ContextInternal loop = ContextInternal.current().unwrap();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean isScheduled;

    /** Runs {@code task} in a later turn, after the tasks that were added before it. */
    void add(Runnable task) {
        tasks.add(task);
        schedule();
    }

    /** The event loop reads its sockets before a scheduled task, even if the delay is 0. */
    private void schedule() {
        if (!isScheduled && !tasks.isEmpty()) {
            isScheduled = true;
            var _ = loop.nettyEventLoop().schedule(() -> loop.dispatch(this::turn), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void turn() {
        long start = System.nanoTime();
        for (int done = 0; done < TURN_TASKS && !tasks.isEmpty(); done++) {
            attempt(tasks.remove());
            if (System.nanoTime() - start > TURN_NANOS) {
                break;
            }
        }
        isScheduled = false;
        schedule();
    }

    private static void attempt(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error bug) {
            InternalErrors.HTTP.add(bug);
        }
    }
}

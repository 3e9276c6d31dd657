package io.windlass.edge.node.hosting;

import io.vertx.core.Context;
import io.windlass.kernel.ports.Loop;
import java.util.concurrent.locks.LockSupport;

/**
 * A loop on a single-threaded worker. Delays below the timer resolution park that thread, because a
 * worker's timers run on an event loop, which may be busy.
 */
final class WorkerLoop implements Loop {
    private static final long SHORT_NANOS = 500_000;

    private final ContextLoop loop;
    private volatile boolean stopped;

    WorkerLoop(Context context) {
        this.loop = new ContextLoop(context);
    }

    /** Ignores further tasks, because follow-up tasks would have no thread to run on. */
    void stop() {
        stopped = true;
    }

    @Override
    public void execute(Runnable task) {
        if (!stopped) {
            loop.execute(task);
        }
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        if (stopped) {
            return;
        }
        if (delayNanos > SHORT_NANOS) {
            loop.schedule(task, delayNanos);
            return;
        }
        execute(() -> {
            LockSupport.parkNanos(delayNanos);
            task.run();
        });
    }
}

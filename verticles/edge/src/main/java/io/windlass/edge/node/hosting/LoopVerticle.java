package io.windlass.edge.node.hosting;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.windlass.kernel.ports.Loop;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A verticle with one thread of its own, whose tasks may block on the disk and still run in order. The thread keeps its
 * own timers: those of a Vert.x worker fire on an event loop, which costs two more wake-ups and may be busy.
 */
public class LoopVerticle extends VerticleBase implements Loop {
    private static final Logger LOG = LoggerFactory.getLogger(LoopVerticle.class);

    /** All threads of a process tick together, so that their heartbeats share writes to the sockets. */
    private static final long FIRST_TICK_NANOS = System.nanoTime();

    private final ScheduledThreadPoolExecutor thread;

    /** A loop whose thread has this name. It ignores tasks once it is undeployed. */
    public LoopVerticle(String name) {
        super();
        thread = new ScheduledThreadPoolExecutor(
                1, work -> new Thread(work, name), new ThreadPoolExecutor.DiscardPolicy());
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public Future<?> stop() {
        Promise<Void> drained = Promise.promise();
        execute(() -> {
            thread.shutdown();
            thread.getQueue().clear();
            context.runOnContext(drained::complete);
        });
        return drained.future();
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0);
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        var _ = thread.schedule(() -> run(task), delayNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public long nanosToTick() {
        return TICK_NANOS - (System.nanoTime() - FIRST_TICK_NANOS) % TICK_NANOS;
    }

    /** One replica's use of the thread. */
    public final class Share implements Loop {
        private boolean isClosed;

        @Override
        public void execute(Runnable task) {
            schedule(task, 0);
        }

        @Override
        public void schedule(Runnable task, long delayNanos) {
            LoopVerticle.this.schedule(
                    () -> {
                        if (!isClosed) {
                            task.run();
                        }
                    },
                    delayNanos);
        }

        /** Completes when the tasks that wait have run; later ones are dropped. */
        public Future<Void> close() {
            Promise<Void> drained = Promise.promise();
            execute(() -> {
                isClosed = true;
                context.runOnContext(drained::complete);
            });
            return drained.future();
        }
    }

    static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error bug) {
            LOG.error("a task has failed", bug);
        }
    }
}

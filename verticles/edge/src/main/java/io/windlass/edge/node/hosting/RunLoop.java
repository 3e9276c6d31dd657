package io.windlass.edge.node.hosting;

import io.windlass.kernel.ports.Loop;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Wraps a loop for one run of a partition. Exceptions from tasks are reported. Scheduled tasks are
 * dropped when the run ends, because their timers would keep the old tables in memory while the
 * next run loads its own. Any thread.
 */
final class RunLoop implements Loop {
    private final Loop loop;
    private final Consumer<Throwable> onBug;
    private final Set<Delayed> delayed = ConcurrentHashMap.newKeySet();
    private volatile boolean hasEnded;

    /**
     * @param loop runs the tasks
     * @param onBug called on that loop with each exception
     */
    RunLoop(Loop loop, Consumer<Throwable> onBug) {
        this.loop = loop;
        this.onBug = onBug;
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(() -> run(task));
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        Delayed later = new Delayed(task);
        delayed.add(later);
        if (hasEnded) {
            delayed.remove(later);
        } else {
            loop.schedule(later, delayNanos);
        }
    }

    @Override
    public void afterInput(Runnable task) {
        loop.afterInput(() -> run(task));
    }

    @Override
    public long nanosToTick() {
        return loop.nanosToTick();
    }

    /** Drops the scheduled tasks and ignores further scheduling. */
    void end() {
        hasEnded = true;
        delayed.forEach(Delayed::forget);
        delayed.clear();
    }

    /** Also catches {@link Error}: after a stack overflow, the partition's state is unknown. */
    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            onBug.accept(e);
        }
    }

    private final class Delayed implements Runnable {
        private volatile Optional<Runnable> task;

        Delayed(Runnable task) {
            this.task = Optional.of(task);
        }

        void forget() {
            task = Optional.empty();
        }

        @Override
        public void run() {
            delayed.remove(this);
            task.ifPresent(RunLoop.this::run);
        }
    }
}

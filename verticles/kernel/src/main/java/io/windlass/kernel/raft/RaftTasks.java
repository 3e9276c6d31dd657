package io.windlass.kernel.raft;

import io.microraft.exception.RaftNodeFatalException;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.task.HeartbeatTask;
import io.windlass.kernel.ports.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the library's tasks on the Raft loop. Tasks submitted during another task run right after
 * it, without going through the loop again.
 */
final class RaftTasks implements RaftNodeExecutor {
    private final Loop loop;
    private final Runnable afterTasks;
    private final Consumer<Throwable> onError;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private final ArrayDeque<Runnable> backlog = new ArrayDeque<>();
    private final List<Runnable> ticking = new ArrayList<>();
    private boolean isPaused;
    private boolean stopped;

    RaftTasks(Loop loop, Runnable afterTasks, Consumer<Throwable> onError) {
        this.onError = onError;
        this.loop = loop;
        this.afterTasks = afterTasks;
    }

    /** Runs an action on the Raft loop, and then the tasks it submitted. Any thread. */
    void enter(Runnable action) {
        loop.execute(() -> run(action));
    }

    /** Like {@link #enter}, after a delay of {@code nanos}. */
    void after(long nanos, Runnable action) {
        loop.schedule(() -> run(action), nanos);
    }

    /** Runs an action with the next heartbeat. Called on the Raft loop. */
    void atNextTick(Runnable action) {
        if (ticking.isEmpty()) {
            after(loop.nanosToTick(), this::tick);
        }
        ticking.add(action);
    }

    private void tick() {
        List<Runnable> due = List.copyOf(ticking);
        ticking.clear();
        due.forEach(Runnable::run);
    }

    /** Runs nothing after the current task until {@link #resume}. */
    void pause() {
        isPaused = true;
    }

    /** Runs {@code first}, and then all that has waited, in order. */
    void resume(Runnable first) {
        loop.execute(() -> {
            isPaused = false;
            run(first);
            while (!isPaused && !backlog.isEmpty()) {
                run(backlog.remove());
            }
        });
    }

    /** Discards all queued and future tasks; false if that has happened before. */
    boolean stop() {
        boolean wasRunning = !stopped;
        stopped = true;
        waiting.clear();
        backlog.clear();
        return wasRunning;
    }

    @Override
    public void execute(Runnable task) {
        waiting.add(task);
    }

    @Override
    public void submit(Runnable task) {
        waiting.add(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        if (task instanceof HeartbeatTask) {
            atNextTick(() -> execute(task));
        } else {
            after(unit.toNanos(delay) / ScaledClock.FACTOR, task);
        }
    }

    private void run(Runnable action) {
        if (stopped) {
            return;
        }
        if (isPaused) {
            backlog.add(action);
            return;
        }
        try {
            action.run();
            while (!isPaused && !waiting.isEmpty()) {
                waiting.remove().run();
            }
        } catch (RaftNodeFatalException fatal) {
            // The library has stopped its node, because the store has failed.
            onError.accept(fatal);
        }
        if (!stopped && !isPaused) {
            afterTasks.run();
        }
    }

    /**
     * Passes a failure of {@code future} to {@code onProblem}. Successes are reported by the state
     * machine.
     */
    @SuppressWarnings("FutureReturnValueIgnored")
    static void watch(CompletableFuture<?> future, Consumer<Throwable> onProblem) {
        future.exceptionally(problem -> {
            onProblem.accept(problem);
            return null;
        });
    }
}

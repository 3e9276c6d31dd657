package io.windlass.kernel.raft;

import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.task.HeartbeatTask;
import io.windlass.kernel.ports.Loop;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Runs the library's tasks on the Raft loop. Tasks submitted during another task run right after
 * it, without going through the loop again.
 */
final class RaftTasks implements RaftNodeExecutor {
    private final Loop loop;
    private final Runnable afterTasks;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private final ArrayDeque<Runnable> backlog = new ArrayDeque<>();
    private boolean isPaused;
    private boolean stopped;

    RaftTasks(Loop loop, Runnable afterTasks) {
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

    /** Like {@link #enter}, with the next heartbeat. */
    void atNextTick(Runnable action) {
        after(loop.nanosToTick(), action);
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
        after(task instanceof HeartbeatTask ? loop.nanosToTick() : unit.toNanos(delay) / ScaledClock.FACTOR, task);
    }

    private void run(Runnable action) {
        if (stopped) {
            return;
        }
        if (isPaused) {
            backlog.add(action);
            return;
        }
        action.run();
        while (!isPaused && !waiting.isEmpty()) {
            waiting.remove().run();
        }
        if (!stopped && !isPaused) {
            afterTasks.run();
        }
    }
}

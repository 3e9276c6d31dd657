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

    /** Discards all queued and future tasks. */
    void stop() {
        stopped = true;
        waiting.clear();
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
        action.run();
        while (!waiting.isEmpty()) {
            waiting.remove().run();
        }
        if (!stopped) {
            afterTasks.run();
        }
    }
}

package io.windlass.edge.node.hosting;

import io.windlass.kernel.ports.Loop;
import java.util.ArrayDeque;
import java.util.Queue;

/** Runs tasks at once, and timers when the test says so. */
public final class ManualLoop implements Loop {
    private final Queue<Runnable> timers = new ArrayDeque<>();

    @Override
    public void execute(Runnable task) {
        task.run();
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        timers.add(task);
    }

    /** Runs the oldest timer. */
    public void fire() {
        timers.remove().run();
    }
}

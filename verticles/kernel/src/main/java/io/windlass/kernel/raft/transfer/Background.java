package io.windlass.kernel.raft.transfer;

import io.windlass.kernel.ports.Loop;

/** The reader's loop, for a replica's slow work on files. Runs nothing after the replica stops. */
final class Background implements Loop {
    private final Loop loop;
    private volatile boolean isStopped;

    Background(Loop loop) {
        this.loop = loop;
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(() -> run(task));
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        loop.schedule(() -> run(task), delayNanos);
    }

    /** Drops all further tasks, and runs {@code cleanUp} after the current one. */
    void stop(Runnable cleanUp) {
        isStopped = true;
        loop.execute(cleanUp);
    }

    private void run(Runnable task) {
        if (!isStopped) {
            task.run();
        }
    }
}

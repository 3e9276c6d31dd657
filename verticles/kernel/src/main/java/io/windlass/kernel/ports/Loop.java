package io.windlass.kernel.ports;

/**
 * A single thread of execution that runs tasks one after another in the order given.
 *
 * <p>May be called from any thread. In a node it is a verticle's thread, in the simulator the single
 * simulation thread.
 */
public interface Loop {
    /** The period of heartbeats. */
    long TICK_NANOS = 100_000_000L;

    /** Runs a task on the loop, later than the current one. */
    void execute(Runnable task);

    /** Runs a task on the loop when {@code delayNanos} have passed. */
    void schedule(Runnable task, long delayNanos);

    /** Like {@link #execute}, but an event loop first reads its sockets and runs what they bring. */
    default void afterInput(Runnable task) {
        execute(task);
    }

    /** The delay for a periodic task, at most {@link #TICK_NANOS}. Tasks that use it share a wake-up. */
    default long nanosToTick() {
        return TICK_NANOS;
    }
}

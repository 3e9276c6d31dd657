package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.ports.PartitionPorts;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Runs a long task on the reader's loop in steps with pauses. Other work on that loop can then run,
 * and on a small machine the loops that answer clients get a processor promptly: the OS scheduler
 * lets a thread finish its slice of about 3 ms regardless of priority, and one answer wakes four
 * threads.
 *
 * <p>Without a backlog, a pause is three times as long as its step. Pauses shrink to zero as the
 * backlog grows, since an unbounded backlog would exhaust memory.
 */
final class SteppedWork {
    private static final int REST_FACTOR = 3;
    private static final long REST_NANOS_MAX = 2_000_000;
    private static final long SHORT_REST_NANOS_MAX = 300_000;

    private final PartitionPorts world;
    private final Step step;
    private final IntSupplier waiting;
    private final Runnable done;
    private final Consumer<Exception> failed;

    /** A part of the work that takes less than a millisecond of CPU time. */
    interface Step {
        /** Runs one step; false when nothing is left. */
        boolean take() throws IOException;
    }

    /**
     * Creates the task without starting it.
     *
     * @param waiting the number of similar tasks queued after this one; polled on the reader's loop
     * @param done run on the reader's loop after the last step
     * @param failed receives a step's exception on the reader's loop, which ends the task
     */
    SteppedWork(PartitionPorts world, Step step, IntSupplier waiting, Runnable done, Consumer<Exception> failed) {
        this.world = world;
        this.step = step;
        this.waiting = waiting;
        this.done = done;
        this.failed = failed;
    }

    /** Starts the task. May be called on any thread. */
    void begin() {
        world.readerLoop().execute(this::next);
    }

    private void next() {
        long begun = world.clock().monotonicNanos();
        try {
            if (!step.take()) {
                done.run();
                return;
            }
        } catch (IOException | RuntimeException e) {
            failed.accept(e);
            return;
        }
        long nanos = world.clock().monotonicNanos() - begun;
        world.readerLoop().schedule(this::next, restNanos(nanos, waiting.getAsInt()));
    }

    /** The pause after a step of {@code nanos} nanoseconds. */
    static long restNanos(long nanos, int waiting) {
        return switch (waiting) {
            case 0 -> Math.min(nanos * REST_FACTOR, REST_NANOS_MAX);
            case 1 -> Math.min(nanos, SHORT_REST_NANOS_MAX);
            default -> 0;
        };
    }
}

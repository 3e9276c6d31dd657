package io.windlass.edge.node.routing;

import io.windlass.kernel.ports.SmallRequestReserve;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Admission control: limits the number of commands in flight.
 *
 * <p>This bounds every queue that a command passes through: mailboxes, inbox, frames in flight and
 * replies. Any thread.
 */
final class Admission {
    private final AtomicInteger open = new AtomicInteger();
    private final int max;
    private final SmallRequestReserve reserve;
    private volatile Runnable whenLeft = () -> {};

    Admission(int max) {
        this.max = max;
        this.reserve = SmallRequestReserve.ofCommands(max);
    }

    /** Sets the callback that runs when capacity is released; call before admitting any command. */
    void whenLeft(Runnable action) {
        whenLeft = action;
    }

    boolean isIdle() {
        return open.get() == 0;
    }

    /** Whether even an urgent command would be refused. */
    boolean isFull() {
        return !reserve.admitsUrgent(1, open.get());
    }

    boolean isSmall(int commands) {
        return reserve.isSmall(commands);
    }

    boolean isFullForBatches() {
        return open.get() >= max;
    }

    /**
     * Admits all {@code commands} or none. A batch admitted just below the limit may exceed it by
     * its own size, once per concurrent thread.
     */
    boolean enter(int commands) {
        return enter(commands, false);
    }

    /** See {@link io.windlass.kernel.rule.Command#isUrgent}. */
    boolean enter(int commands, boolean areUrgent) {
        if (!(areUrgent && reserve.admitsUrgent(commands, open.get()))
                && !reserve.admits(commands, isFullForBatches())) {
            return false;
        }
        open.addAndGet(commands);
        return true;
    }

    /**
     * Admits all or none of a batch that can wait. An eighth of the capacity is reserved for single
     * commands, but a batch of any size is admitted while half of the capacity is free.
     */
    boolean enterBatch(int commands) {
        int mostOpen = Math.max(max - max / 8 - commands, max / 2);
        if (open.get() > mostOpen) {
            return false;
        }
        open.addAndGet(commands);
        return true;
    }

    /** Releases the capacity of answered commands. */
    void leave(int commands) {
        open.addAndGet(-commands);
        whenLeft.run();
    }
}

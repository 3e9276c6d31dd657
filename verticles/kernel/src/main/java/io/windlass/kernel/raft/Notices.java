package io.windlass.kernel.raft;

import io.windlass.kernel.ports.Consensus.Listener;
import io.windlass.kernel.ports.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects notifications for the partition and delivers them to its loop in ordered batches.
 *
 * <p>Replicated frames may arrive faster than the partition can apply them. {@link #isFull} then
 * signals back-pressure until it has caught up. Events may add rows of a hundred times their size, so
 * the partition gets replicated and replayed frames in small steps, and may wait for memory after each.
 */
final class Notices {
    /** The backlog limit: a fraction of what a partition applies within the leader timeout. */
    private static final long BYTES_MAX = 16L << 20;

    private static final int STEPS_PER_BACKLOG = 128;

    private final long bytesMax;

    private final Loop partitionLoop;
    private final RaftTasks tasks;
    private final Listener listener;
    private List<Consumer<Listener>> waiting = new ArrayList<>();
    private long weight;
    private long stepBytes;
    private long deliveredBytes;

    /** This and the next are used on the partition's loop only. */
    private final ArrayDeque<Consumer<Listener>> arrived = new ArrayDeque<>();

    private boolean isPaused;

    /** Written on the partition's loop only. */
    private volatile long appliedBytes;

    private int unhurried;
    private int durable = Integer.MAX_VALUE;

    /**
     * @param segmentBytes the size of a log segment, which also caps the backlog
     */
    Notices(Loop partitionLoop, RaftTasks tasks, Listener listener, long segmentBytes) {
        this.bytesMax = Math.min(BYTES_MAX, segmentBytes);
        this.partitionLoop = partitionLoop;
        this.tasks = tasks;
        this.listener = listener;
    }

    /** Adds a notice that counts {@code bytes} towards the backlog. */
    void add(Consumer<Listener> notice, int bytes) {
        add(notice);
        weight += bytes;
        stepBytes += bytes;
        if (stepBytes >= bytesMax / STEPS_PER_BACKLOG) {
            stepBytes = 0;
            add(told -> pause());
        }
    }

    /** Whether the partition's backlog has reached its limit. */
    boolean isFull() {
        return deliveredBytes - appliedBytes >= bytesMax;
    }

    /**
     * Adds a notice, and runs {@code heard} on the Raft loop after all calls that the partition
     * made before receiving it.
     */
    void addThen(Consumer<Listener> notice, Runnable heard) {
        add(told -> {
            notice.accept(told);
            tasks.enter(heard);
        });
    }

    void add(Consumer<Listener> notice) {
        waiting.add(notice);
    }

    /** Adds a notice that is not worth a wake-up, and travels with the next one. */
    void addUnhurried(Consumer<Listener> notice) {
        add(notice);
        unhurried++;
    }

    /** Marks the notices from now on as depending on a sync. */
    void hold() {
        durable = Math.min(durable, waiting.size());
    }

    /** That sync has succeeded. */
    void release() {
        durable = Integer.MAX_VALUE;
    }

    /** Drops the notices whose sync will never come. */
    void dropHeld() {
        waiting.subList(Math.min(durable, waiting.size()), waiting.size()).clear();
    }

    /** Delivers the collected notices. */
    void deliver() {
        if (weight == 0) {
            send();
        } else {
            deliverThen(() -> {});
        }
    }

    /**
     * Delivers the collected notices, and runs {@code action} on the partition's loop once it has
     * applied them and can accept more.
     */
    void deliverThen(Runnable action) {
        long bytes = weight;
        weight = 0;
        deliveredBytes += bytes;
        add(told -> told.whenRoom(() -> {
            applied(bytes);
            action.run();
        }));
        send();
    }

    private void send() {
        List<Consumer<Listener>> batch = waiting;
        if (batch.size() == unhurried) {
            return;
        }
        unhurried = 0;
        waiting = new ArrayList<>();
        partitionLoop.execute(() -> {
            arrived.addAll(batch);
            tell();
        });
    }

    private void tell() {
        while (!isPaused && !arrived.isEmpty()) {
            arrived.remove().accept(listener);
        }
    }

    private void pause() {
        isPaused = true;
        listener.whenRoom(() -> {
            isPaused = false;
            tell();
        });
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // It has one writer.
    private void applied(long bytes) {
        appliedBytes += bytes;
    }
}

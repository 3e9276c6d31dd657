package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.Mailbox;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * A FIFO queue of batches waiting for admission.
 *
 * <p>A client regains its credit only with the answer, so queueing a batch instead of refusing it
 * applies back-pressure. Any thread.
 */
final class WaitingBatches {
    /** Half of the time that a command may wait for its answer. */
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Admission admission;
    private final long bytesMax;
    private final Queue<Batch> queue = new ArrayDeque<>();
    private volatile boolean isEmpty = true;
    private long bytes;

    /** The batches that have left the queue. Each waits equally long, so they leave in order. */
    private long removed;

    /**
     * A batch of commands; exactly one of its actions runs, on the loop of {@code home}.
     *
     * @param commands the number of commands
     * @param bytes its approximate memory use
     * @param home the mailbox of the caller's loop
     * @param start runs when the batch is admitted
     * @param refuse runs if the queue is full or the wait times out
     */
    record Batch(int commands, int bytes, Mailbox<Runnable> home, Runnable start, Runnable refuse) {}

    /** An empty queue for batches of at most {@code bytesMax} bytes together. */
    WaitingBatches(Admission admission, long bytesMax) {
        this.admission = admission;
        this.bytesMax = bytesMax;
        admission.whenLeft(this::admit);
    }

    /** Starts a batch at once if there is capacity and no queue; call on the batch's home loop. */
    void add(Batch batch) {
        if (isEmpty && admission.enterBatch(batch.commands)) {
            batch.start.run();
        } else if (enqueue(batch)) {
            // Capacity may have been released before the batch was queued.
            admit();
        } else {
            batch.home.put(batch.refuse);
        }
    }

    /**
     * Admits commands at once, if that overtakes no batch. They may take all the capacity, and a few may pass batches.
     */
    boolean enter(int commands, boolean areUrgent) {
        return (isEmpty || admission.isSmall(commands)) && admission.enter(commands, areUrgent);
    }

    private synchronized boolean enqueue(Batch batch) {
        if (bytes + batch.bytes > bytesMax) {
            return false;
        }
        bytes += batch.bytes;
        isEmpty = false;
        queue.add(batch);
        // The timer cannot be cancelled, so it must not keep the batch in memory.
        long number = removed + queue.size();
        batch.home.later(() -> expireUpTo(number), WAIT_NANOS);
        return true;
    }

    private void admit() {
        while (!isEmpty && admitNext()) {
            // admitNext() does the work.
        }
    }

    private synchronized boolean admitNext() {
        Batch next = queue.peek();
        if (next == null || !admission.enterBatch(next.commands)) {
            return false;
        }
        removeFirst().home.put(next.start);
        return true;
    }

    private synchronized void expireUpTo(long number) {
        while (removed < number) {
            Batch late = removeFirst();
            late.home.put(late.refuse);
        }
    }

    private synchronized Batch removeFirst() {
        Batch first = queue.remove();
        removed++;
        bytes -= first.bytes;
        isEmpty = queue.isEmpty();
        return first;
    }
}

package io.windlass.edge.disk;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background thread that fills files, one after another and one step at a time, slowly enough
 * not to delay the writers' syncs.
 */
final class ZeroFiller implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ZeroFiller.class);

    private final long nanosPerStep;
    private final DiskBudget budget;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<ZeroFill> files = new ArrayDeque<>();
    private final Deque<ZeroFill> spares = new ArrayDeque<>();
    private final Thread thread = new Thread(this::work, "windlass-fill");
    private boolean closed;

    /**
     * Starts a filler that writes at most {@code bytesPerSecond} while one file is queued. The rate
     * grows with the square of the queue length, so that writers need not fill for themselves.
     * Active files that are filled far enough ahead do not count.
     */
    ZeroFiller(long bytesPerSecond, DiskBudget budget) {
        this.budget = budget;
        nanosPerStep = ZeroFill.STEP_BYTES * TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
        thread.setDaemon(true);
        thread.start();
    }

    /** Queues a file that has an active writer. */
    void addFile(ZeroFill fill) {
        change(() -> files.addFirst(fill));
    }

    /** Queues a spare file, at a lower priority than active files. */
    void addSpare(ZeroFill fill) {
        change(() -> spares.addLast(fill));
    }

    /** Waits until nothing is left to fill. */
    void awaitIdle() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!isIdle()) {
                changed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Stops after the step in progress and waits for that. */
    @Override
    public void close() throws IOException {
        change(() -> closed = true);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the filling stops", e);
        }
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void work() {
        lock.lock();
        try {
            while (!closed) {
                if (isIdle()) {
                    changed.awaitUninterruptibly();
                } else {
                    fillOneStep(next());
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isIdle() {
        return files.isEmpty() && spares.isEmpty();
    }

    /** Picks a file whose writer is nearing the filled end, else the newest file, else a spare. */
    private ZeroFill next() {
        return files.stream()
                .filter(ZeroFill::isShort)
                .findFirst()
                .orElseGet(() -> files.isEmpty() ? spares.getFirst() : files.getFirst());
    }

    private void fillOneStep(ZeroFill fill) {
        long needed = Math.max(
                1, spares.size() + files.stream().filter(ZeroFill::isShort).count());
        long next = System.nanoTime() + nanosPerStep / (needed * needed);
        lock.unlock();
        boolean more;
        try {
            more = stepOf(fill);
        } finally {
            lock.lock();
        }
        if (!more) {
            files.remove(fill);
            spares.remove(fill);
            changed.signalAll();
        }
        pauseUntil(next);
    }

    private boolean stepOf(ZeroFill fill) {
        try {
            if (!budget.allowsAhead(ZeroFill.STEP_BYTES)) {
                fill.giveUp();
                return false;
            }
            return fill.step();
        } catch (IOException e) {
            // A writer that needs the space retries the step and gets the failure.
            LOG.warn("filling a file ahead failed", e);
            return false;
        }
    }

    private void pauseUntil(long deadlineNanos) {
        try {
            long left = deadlineNanos - System.nanoTime();
            while (left > 0 && !closed) {
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            // Only close() stops this thread, and it uses a flag.
            LOG.debug("an interrupt of the filling thread is ignored", e);
        }
    }
}

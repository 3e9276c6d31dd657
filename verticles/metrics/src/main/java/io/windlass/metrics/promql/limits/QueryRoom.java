package io.windlass.metrics.promql.limits;

import io.windlass.kernel.ports.MemoryPool;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * The memory and the processors of all queries of a node. Queries take short turns on the
 * processors, so a long one delays neither a short one nor a rule. Thread-safe.
 */
public final class QueryRoom {
    private static final long TURN_NANOS = 10_000_000;
    private static final long WAIT_NANOS = 10_000_000_000L;
    static final long LOOK_MILLIS = 100;

    private final MemoryPool all;
    private final MemoryPool requests;
    private final Semaphore processors;

    /**
     * Creates the room. Requests leave a quarter of {@code pool} to rules.
     *
     * @param processors the number of queries that compute at the same moment
     */
    public QueryRoom(MemoryPool pool, int processors) {
        this.all = pool;
        this.requests = pool.share(pool.limit() / 4 * 3);
        this.processors = new Semaphore(processors, true);
    }

    /** The budget of a client's request; {@code late} tells whether its time is over. */
    public SampleBudget ofRequest(int tenant, BooleanSupplier late) {
        return new SampleBudget(this, requests.ofTenant(tenant), late);
    }

    /** The budget of one evaluation of a rule. */
    public SampleBudget ofRule(int tenant, BooleanSupplier late) {
        return new SampleBudget(this, all.ofTenant(tenant), late);
    }

    /** Waits for a processor, and returns the start of the turn. */
    long beginTurn() {
        processors.acquireUninterruptibly();
        return System.nanoTime();
    }

    boolean isTurnOver(long startNanos) {
        return processors.hasQueuedThreads() && System.nanoTime() - startNanos > TURN_NANOS;
    }

    void endTurn() {
        processors.release();
    }

    /** Acquires {@code bytes} as soon as they are free; false if that takes too long. */
    synchronized boolean await(MemoryPool pool, long bytes, BooleanSupplier late) {
        long start = System.nanoTime();
        try {
            // A failed tryAcquire would count for a moment, and could refuse a running query.
            while (pool.free() < bytes || !pool.tryAcquire(bytes)) {
                if (late.getAsBoolean() || System.nanoTime() - start > WAIT_NANOS) {
                    return false;
                }
                wait(LOOK_MILLIS);
            }
            return true;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    synchronized void release(MemoryPool pool, long bytes) {
        pool.release(bytes);
        notifyAll();
    }
}

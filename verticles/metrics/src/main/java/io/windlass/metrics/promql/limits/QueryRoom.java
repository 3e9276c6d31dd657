package io.windlass.metrics.promql.limits;

import io.windlass.kernel.ports.MemoryPool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private final MemoryPool rules;
    private final Semaphore processors;

    /**
     * Creates the room. Requests leave a quarter of {@code pool} to rules. On a full node, rules get half of
     * its reserve whatever requests hold.
     *
     * @param processors the number of queries that compute at the same moment
     */
    public QueryRoom(MemoryPool pool, int processors) {
        this.all = pool;
        this.requests = pool.share(pool.limit() / 4 * 3);
        this.rules = pool.share(Math.min(pool.reserve() / 2, pool.limit() / 4), pool.limit());
        this.processors = new Semaphore(processors, true);
    }

    /** The budget of a client's request; {@code late} tells whether its time is over. */
    public SampleBudget ofRequest(int tenant, BooleanSupplier late) {
        return new SampleBudget(this, requests.ofTenant(tenant), late);
    }

    /** The budget of one evaluation of a rule. */
    public SampleBudget ofRule(int tenant, BooleanSupplier late) {
        return new SampleBudget(this, rules.ofTenant(tenant), late);
    }

    /** The bytes that a query could get from {@code pool} now if it ran alone. */
    long capacity(MemoryPool pool) {
        long unused;
        long used;
        do {
            used = all.used();
            unused = all.free();
        } while (used != all.used());
        return Math.min(pool.limit(), Math.max(all.reserve(), used + unused));
    }

    /** Whether Linux has fewer runnable threads at this moment than the node has processors; false elsewhere. */
    public static boolean hasIdleProcessor() {
        try {
            String runnable = Files.readString(Path.of("/proc/loadavg")).split(" ", -1)[3];
            return Integer.parseInt(runnable, 0, runnable.indexOf('/'), 10)
                    < Runtime.getRuntime().availableProcessors();
        } catch (IOException unknown) {
            return false;
        }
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

    /** Acquires {@code wanted} bytes, or all there can be, once they are free. Returns them, or 0 after too long. */
    synchronized long await(MemoryPool pool, long wanted, BooleanSupplier late) {
        long start = System.nanoTime();
        try {
            long bytes = Math.min(wanted, capacity(pool));
            // A failed tryAcquire would count for a moment, and could refuse a running query.
            while (pool.free() < bytes || !pool.tryAcquire(bytes)) {
                if (late.getAsBoolean() || System.nanoTime() - start > WAIT_NANOS) {
                    return 0;
                }
                wait(LOOK_MILLIS);
                bytes = Math.min(wanted, capacity(pool));
            }
            return bytes;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    synchronized void release(MemoryPool pool, long bytes) {
        pool.release(bytes);
        notifyAll();
    }
}

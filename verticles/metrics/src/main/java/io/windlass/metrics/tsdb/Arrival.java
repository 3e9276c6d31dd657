package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.MemoryPool;

/** The memory of one request, page or message from its arrival until it is stored. Thread-safe. */
public final class Arrival implements AutoCloseable {
    private final MemoryPool pool;
    private final Runnable onShortage;
    private long bytes;
    private boolean isClosed;

    Arrival(MemoryPool pool, Runnable onShortage) {
        this.pool = pool;
        this.onShortage = onShortage;
    }

    /** An arrival of samples that are counted elsewhere, or few. */
    public static Arrival uncounted() {
        return new Arrival(new MemoryPool("series", Long.MAX_VALUE), () -> {});
    }

    /**
     * Counts bytes before they are allocated.
     *
     * @throws WireException if they can never fit
     * @throws NoRoomException if they do not fit at the moment
     */
    public synchronized void take(long more) {
        if (bytes + more > pool.limit()) {
            throw new WireException("the samples take more than "
                    + pool.limit()
                    + " bytes of the memory for series"
                    + " while they are read: send fewer at a time, or raise memory.parts,"
                    + " memory.tenants or the heap");
        }
        if (isClosed || !pool.tryAcquire(more)) {
            onShortage.run();
            throw NoRoomException.memory(pool.shortage());
        }
        bytes += more;
    }

    synchronized void release(long less) {
        long counted = Math.min(less, bytes);
        bytes -= counted;
        pool.release(counted);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        release(bytes);
    }
}

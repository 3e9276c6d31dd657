package io.windlass.edge.overload;

import io.windlass.kernel.ports.MemoryPool;

/**
 * Charges the requests that a connection has read and not begun. They stay charged after their client has left. Used on
 * the connection's event loop.
 */
public final class RequestBacklog {
    private final MemoryPool pool;
    private long bytes;

    /** An empty backlog in the memory for requests. */
    public RequestBacklog(MemoryPool pool) {
        this.pool = pool;
    }

    /** Sets the memory of the waiting requests. */
    public void set(long now) {
        if (now != bytes) {
            pool.acquire(now - bytes);
            bytes = now;
        }
    }

    /** Whether a connection with open requests has to stop reading. Half of the pool is for requests that arrive. */
    public boolean isTight() {
        return pool.free() < pool.limit() / 2;
    }

    /** Whether backlogs have taken half of that too, so that a client that leaves must leave no input behind. */
    public boolean isExhausted() {
        return pool.free() < pool.limit() / 4;
    }
}

package io.windlass.edge.listener;

import io.windlass.edge.overload.Shed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.ports.MemoryPool;

/**
 * The memory of one reply or update until its client has read it. Small ones are covered by their
 * connection's share, so they are never refused. Used on the connection's event loop.
 */
public final class LargeReply {
    /** The size up to which a reply is small. */
    public static final int SMALL_BYTES = 64 * 1_024;

    private final MemoryPool pool;
    private final boolean isRead;
    private long bytes;

    /** Counts in {@code pool}; {@code isRead} tells that the request changes nothing. */
    public LargeReply(MemoryPool pool, boolean isRead) {
        this.isRead = isRead;
        this.pool = pool;
    }

    /**
     * Counts a reply of {@code size} bytes; false if others hold the memory. One alone always fits.
     */
    public boolean tryHold(long size) {
        if (size <= SMALL_BYTES) {
            return true;
        }
        if (pool.used() > 0 && pool.free() < size) {
            Shed.REPLIES.add();
            return false;
        }
        pool.acquire(size);
        bytes += size;
        return true;
    }

    /** The answer instead of a reply that does not fit. */
    public Unavailable refusal() {
        return new Unavailable(
                isRead ? Unavailable.Reason.OVERLOADED : Unavailable.Reason.OUTCOME_UNKNOWN,
                "too many large answers wait for their clients: retry; if it lasts, " + pool.shortage());
    }

    /** Returns all that is held; may be called again. */
    public void release() {
        if (bytes > 0) {
            pool.release(bytes);
            bytes = 0;
        }
    }
}

package io.windlass.kernel.ports;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets small requests into a queue that batches have filled. Each admitted batch grants them an eighth of the queue's
 * limit beyond it, so no flood of batches locks them out, and the queue stays bounded. Any thread.
 */
public final class SmallRequestReserve {
    private static final int SMALL_BYTES = 64 << 10;
    private static final int SMALL_COMMANDS = 128;

    private final long reserve;
    private final int smallMax;
    private final AtomicLong left = new AtomicLong();

    private SmallRequestReserve(long limit, int smallMax) {
        this.reserve = limit / 8;
        this.smallMax = smallMax;
    }

    /** The reserve of a queue that counts bytes. */
    public static SmallRequestReserve ofBytes(long limit) {
        return new SmallRequestReserve(limit, SMALL_BYTES);
    }

    /** The reserve of a queue that counts commands. */
    public static SmallRequestReserve ofCommands(long limit) {
        return new SmallRequestReserve(limit, SMALL_COMMANDS);
    }

    /** Whether small requests have used it up. */
    public boolean isEmpty() {
        return left.get() <= 0;
    }

    /** Whether a request of this size enters the queue. */
    public boolean admits(int size, boolean isQueueFull) {
        if (size <= smallMax) {
            return !isQueueFull || left.addAndGet(-Math.max(size, 1)) >= 0;
        }
        if (!isQueueFull) {
            left.set(reserve);
        }
        return !isQueueFull;
    }
}

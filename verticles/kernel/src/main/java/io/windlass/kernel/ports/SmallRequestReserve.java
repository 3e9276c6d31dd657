package io.windlass.kernel.ports;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets small requests into a queue that batches have filled. Each admitted batch grants them an eighth of the queue's
 * limit beyond it, so no flood of batches locks them out, and the queue stays bounded. Any thread.
 */
public final class SmallRequestReserve {
    private static final int SMALL_BYTES = 64 << 10;
    private static final int SMALL_COMMANDS = 128;

    private final long limit;
    private final int smallMax;
    private final AtomicLong left = new AtomicLong();

    private SmallRequestReserve(long limit, int smallMax) {
        this.limit = limit;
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

    public boolean isSmall(int size) {
        return size <= smallMax;
    }

    /** Whether a small and urgent request enters a queue that holds {@code used}: up to twice the limit. */
    public boolean admitsUrgent(int size, long used) {
        return isSmall(size) && used / 2 < limit;
    }

    /** Whether a request of this size enters the queue. */
    public boolean admits(int size, boolean isQueueFull) {
        if (isSmall(size)) {
            return !isQueueFull || left.addAndGet(-Math.max(size, 1)) >= 0;
        }
        if (!isQueueFull) {
            left.set(limit / 8);
        }
        return !isQueueFull;
    }
}

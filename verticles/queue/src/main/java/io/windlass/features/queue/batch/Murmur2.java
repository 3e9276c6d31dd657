package io.windlass.features.queue.batch;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The hash by which Kafka's clients choose the partition of a key: MurmurHash2 of 32 bits by Austin
 * Appleby, with the seed that they use.
 */
public final class Murmur2 {
    private static final int SEED = 0x9747b28c;
    private static final int FACTOR = 0x5bd1e995;
    private static final int SHIFT = 24;

    private Murmur2() {}

    /** Maps {@code key} to one of {@code partitions}. */
    public static int partition(ByteBuffer key, int partitions) {
        return (hash(key) & Integer.MAX_VALUE) % partitions;
    }

    static int hash(ByteBuffer key) {
        ByteBuffer in = key.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        int hash = SEED ^ in.remaining();
        while (in.remaining() >= Integer.BYTES) {
            int word = in.getInt() * FACTOR;
            hash = hash * FACTOR ^ (word ^ word >>> SHIFT) * FACTOR;
        }
        if (in.hasRemaining()) {
            int rest = 0;
            for (int shift = 0; in.hasRemaining(); shift += Byte.SIZE) {
                rest |= (in.get() & 0xFF) << shift;
            }
            hash = (hash ^ rest) * FACTOR;
        }
        hash = (hash ^ hash >>> 13) * FACTOR;
        return hash ^ hash >>> 15;
    }
}

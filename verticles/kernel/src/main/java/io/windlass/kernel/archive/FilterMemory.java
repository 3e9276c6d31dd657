package io.windlass.kernel.archive;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The off-heap memory pool for the filters of one partition. Buffers are reused, because the JVM
 * frees direct memory only when it collects the old generation.
 *
 * <pre>
 *   in use --leave()--> leaving --handedOver()--> handed --reuse()--> spare --take()--> in use
 * </pre>
 *
 * <p>The partition's loop queries the filters it received last, so a buffer is reused only when
 * that loop is known to have newer ones. Used on the reader's loop only.
 */
final class FilterMemory {
    /** The number of filters that fit: some full ones, the one being filled and the next one. */
    private static final int FILTERS = 4;

    /** A filter is mapped as a whole, and a mapping must be smaller than 2 GiB. */
    private static final long FILTER_BYTES_MAX = 1L << 30;

    private final LongSupplier bytesMax;
    private final ArrayDeque<ByteBuffer> spare = new ArrayDeque<>();
    private final List<ByteBuffer> handed = new ArrayList<>();
    private final List<ByteBuffer> leaving = new ArrayList<>();
    private byte[] zeros = {};
    private long inUse;

    /** The bytes that were released and not yet reused. */
    private long idle;

    /**
     * @param bytesMax the budget for full filters; the newest filters stay in memory regardless
     */
    FilterMemory(LongSupplier bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** The maximum number of keys per filter. */
    long keysMax() {
        return BlockedFilter.keys(Math.min(bytesMax.getAsLong() / FILTERS, FILTER_BYTES_MAX));
    }

    /** Whether full filters have to be spilled to disk. */
    boolean isShort() {
        return inUse > bytesMax.getAsLong();
    }

    /** The memory that is held, in bytes. */
    long bytes() {
        return inUse + idle;
    }

    /** Returns a zeroed buffer of {@code size} bytes. */
    ByteBuffer take(int size) {
        inUse += size;
        while (!spare.isEmpty()) {
            ByteBuffer piece = spare.remove();
            idle -= piece.capacity();
            if (piece.capacity() == size) {
                zeros = zeros.length == size ? zeros : new byte[size];
                return piece.clear().put(zeros).clear();
            }
        }
        return ByteBuffer.allocateDirect(size);
    }

    /** Releases the buffers of a spilled filter. */
    void leave(List<ByteBuffer> pieces) {
        for (ByteBuffer piece : pieces) {
            inUse -= piece.capacity();
            idle += piece.capacity();
            leaving.add(piece);
        }
    }

    /**
     * Called before the partition's loop receives filters that no longer use the released buffers.
     */
    void handedOver() {
        handed.addAll(leaving);
        leaving.clear();
    }

    /**
     * Makes released buffers reusable, once the partition's loop has received the newer filters.
     */
    void reuse() {
        spare.addAll(handed);
        handed.clear();
    }
}

package io.windlass.metrics.tsdb.chunk;

import io.windlass.metrics.promql.limits.SampleBudget;
import java.nio.ByteBuffer;

/**
 * Reads the chunks of one series in turn, so that a long one needs no more memory than a short one.
 */
public final class ChunkCursor {
    /** More than the longest chunk: 480 rollups of 38 bytes. */
    private static final int CHUNK_BYTES_MAX = 1 << 15;

    private static final long[] NO_TAIL = {};

    private final ByteBuffer rest;
    private final byte[] bytes;
    private long[] tail;
    private int length;
    private int at;

    /** A cursor over a region of a block. */
    public ChunkCursor(ByteBuffer region) {
        this.rest = region;
        this.bytes = new byte[Math.min(region.remaining(), 2 * CHUNK_BYTES_MAX) + Bits.SLACK];
        this.tail = NO_TAIL;
    }

    /**
     * A cursor over samples in memory.
     *
     * @param tail the samples behind the chunks, as pairs of a time and the bits of a value
     */
    public ChunkCursor(byte[] chunks, int length, long[] tail) {
        this.rest = ByteBuffer.allocate(0);
        this.bytes = chunks;
        this.length = length;
        this.tail = tail;
    }

    /** Appends the samples of the next chunk that lie in a range of time; false at the end. */
    public boolean read(long fromMillis, long toMillis, SampleList into) {
        if (rest.hasRemaining() && length - at < CHUNK_BYTES_MAX) {
            refill();
        }
        if (at < length) {
            Chunk.Head head = Chunk.Head.read(bytes, at);
            Chunk.readWithin(bytes, head, fromMillis, toMillis, into);
            at = head.end();
            return true;
        }
        for (int i = 0; i < tail.length; i += 2) {
            if (tail[i] >= fromMillis && tail[i] <= toMillis) {
                into.add(tail[i], Double.longBitsToDouble(tail[i + 1]));
            }
        }
        boolean hasRead = tail.length > 0;
        tail = NO_TAIL;
        return hasRead;
    }

    /** Appends all further samples in a range of time, and charges {@code budget}. */
    public void readAll(long fromMillis, long toMillis, SampleBudget budget, SampleList into) {
        for (int before = into.size(); read(fromMillis, toMillis, into); before = into.size()) {
            budget.take(into.size() - before);
        }
    }

    private void refill() {
        System.arraycopy(bytes, at, bytes, 0, length - at);
        length -= at;
        at = 0;
        int count = Math.min(rest.remaining(), bytes.length - Bits.SLACK - length);
        rest.get(bytes, length, count);
        length += count;
    }
}

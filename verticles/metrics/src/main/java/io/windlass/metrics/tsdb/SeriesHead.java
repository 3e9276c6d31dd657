package io.windlass.metrics.tsdb;

import io.windlass.metrics.tsdb.chunk.Bits;
import io.windlass.metrics.tsdb.chunk.Chunk;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.util.Arrays;
import java.util.List;

/**
 * The newest samples of a series, in memory: packed chunks and an unpacked tail. Late samples have
 * their own chunks and tail. Guarded by the lock of the store.
 */
final class SeriesHead {
    /** Samples in a tail. Longer chunks pack better, but a tail takes six times the memory. */
    private static final int TAIL_SAMPLES = 16;

    /** This object and the headers of its arrays. */
    private static final int OBJECT_BYTES = SeriesMemory.objects(88);

    /** A head of four samples is part of the size of a series, so that a full node does not seal after each sample. */
    static final int PREPAID_BYTES = OBJECT_BYTES + 4 * 2 * Long.BYTES;

    private static final byte[] NO_CHUNKS = {};

    /** Only ever appended to, so a cursor may read its first bytes outside the lock. */
    private byte[] chunks = NO_CHUNKS;

    private int length;

    /** Pairs of a time and the bits of a value. */
    private long[] tail = new long[2];

    private int tailLength;
    private SeriesHead late;
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;

    /** Adds a sample; false if it repeats the one before it. */
    boolean add(long time, double value, Bits scratch) {
        if (time == last) {
            return false;
        }
        first = Math.min(first, time);
        if (time < last) {
            late = late == null ? new SeriesHead() : late;
            late.append(time, value, scratch);
        } else {
            append(time, value, scratch);
            last = time;
        }
        return true;
    }

    private void append(long time, double value, Bits scratch) {
        if (tailLength == 2 * TAIL_SAMPLES) {
            pack(scratch);
        } else if (tailLength == tail.length) {
            tail = Arrays.copyOf(tail, 2 * tailLength);
        }
        tail[tailLength++] = time;
        tail[tailLength++] = Double.doubleToRawLongBits(value);
    }

    private void pack(Bits scratch) {
        SampleList samples = new SampleList(TAIL_SAMPLES);
        new ChunkCursor(NO_CHUNKS, 0, tail).read(Long.MIN_VALUE, Long.MAX_VALUE, samples);
        samples.order();
        scratch.clear();
        Chunk.write(samples, 0, samples.size(), scratch);
        int needed = length + scratch.length() + Bits.SLACK;
        if (needed > chunks.length) {
            chunks = Arrays.copyOf(chunks, needed + length / 4);
        }
        System.arraycopy(scratch.array(), 0, chunks, length, scratch.length());
        length += scratch.length();
        tailLength = 0;
    }

    /** Its memory. */
    long bytes() {
        return OBJECT_BYTES + chunks.length + (long) Long.BYTES * tail.length + (late == null ? 0 : late.bytes());
    }

    /** The time of its newest sample. */
    long last() {
        return last;
    }

    boolean touches(long fromMillis, long toMillis) {
        return first <= toMillis && last >= fromMillis;
    }

    /**
     * Adds cursors that stay valid outside the lock; of equal times, the first to come is first.
     */
    void view(List<ChunkCursor> into) {
        into.add(new ChunkCursor(chunks, length, Arrays.copyOf(tail, tailLength)));
        if (late != null) {
            late.view(into);
        }
    }
}

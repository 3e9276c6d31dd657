package io.windlass.metrics.tsdb;

import java.util.ArrayList;
import java.util.List;

/**
 * The newest samples of a series, in memory: packed chunks and an unpacked tail. Late samples have
 * their own chunks and tail. Guarded by the lock of the store.
 */
final class SeriesHead {
    /** Samples in a tail. Longer chunks pack better, but a tail takes eight times the memory. */
    private static final int OPEN = 32;

    private static final int FIRST = 4;

    private final List<byte[]> chunks = new ArrayList<>(FIRST);
    private final SampleList open = new SampleList(FIRST);
    private final List<byte[]> lateChunks = new ArrayList<>(0);
    private final SampleList late = new SampleList(0);
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;

    /** Adds a sample; false if it repeats the one before it. */
    boolean add(long time, double value, Bits scratch) {
        if (time == last) {
            return false;
        }
        first = Math.min(first, time);
        if (time < last) {
            add(time, value, late, lateChunks, scratch);
            return true;
        }
        add(time, value, open, chunks, scratch);
        last = time;
        return true;
    }

    private static void add(
            long time, double value, SampleList end, List<byte[]> chunks, Bits scratch) {
        if (end.size() == OPEN) {
            end.order();
            scratch.clear();
            Chunk.write(end, 0, end.size(), scratch);
            chunks.add(scratch.toBytes());
            end.clear();
        }
        end.add(time, value);
    }

    /** The time of its newest sample. */
    long last() {
        return last;
    }

    boolean touches(long fromMillis, long toMillis) {
        return first <= toMillis && last >= fromMillis;
    }

    /** Adds the samples to {@code view}, which stays valid outside the lock. */
    void view(HeadView view) {
        chunks.forEach(view::add);
        view.add(open);
        lateChunks.forEach(view::add);
        view.add(late);
    }
}

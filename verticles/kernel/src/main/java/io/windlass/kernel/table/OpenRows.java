package io.windlass.kernel.table;

import java.util.Arrays;

/**
 * Brings the decided rows of many numbered keys into the open frame, where events change them in place. A key that
 * comes twice gets one row. A row that no event changes commits as it was.
 */
public final class OpenRows {
    /** The offset of a key that was not found. */
    public static final int MISSING = -1;

    /** Commands that log nothing never end a frame, so its rows need a bound. */
    private static final int FRAME_ROWS_MAX = 1 << 16;

    private final CommittedTable<?> committed;
    private final PendingRows pending;
    private final NumberedPlaces numbered;
    private final int width;

    /** For each key, the position of its committed row and the place that may have a pending one. */
    private final int[] positions;

    private final int[] places;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    OpenRows(CommittedTable<?> committed, PendingRows pending, int capacity) {
        this.committed = committed;
        this.pending = pending;
        this.numbered = (NumberedPlaces) pending.index;
        this.width = pending.width;
        this.positions = new int[capacity];
        this.places = new int[capacity];
    }

    /** The rows of the open frame; valid until another one enters it. */
    public long[] words() {
        return pending.open().words();
    }

    /**
     * Sets the offset of each key's row in {@link #words}. A row that exists may be {@link #MISSING} too: before its
     * insertion commits, while any removal waits for its commit, and when the frame is full.
     */
    public void open(long[] keys, int count, int[] offsets) {
        if (pending.hasEnds() || pending.open().count() > FRAME_ROWS_MAX) {
            Arrays.fill(offsets, MISSING);
            return;
        }
        committed.index.locate(keys, 0, 1, count, positions);
        for (int i = 0; i < count; i++) {
            places[i] = numbered.placeOf(keys[i]);
        }
        touched += prefetch(count);
        copy(keys, count, offsets);
    }

    private long prefetch(int count) {
        Chunks chunks = committed.chunks;
        long sum = 0;
        for (int i = 0; i < count; i++) {
            if (pending.isLive(places[i])) {
                sum += Chunks.touch(pending.words(places[i]), pending.offset(places[i]), width);
            } else if (positions[i] >= 0) {
                sum += Chunks.touch(chunks.chunk(positions[i]), chunks.offset(positions[i]), width);
            }
        }
        return sum;
    }

    @SuppressWarnings("ReferenceEquality")
    private void copy(long[] keys, int count, int[] offsets) {
        Chunks chunks = committed.chunks;
        PendingFrame frame = pending.reserve(count);
        long[] words = frame.words();
        int rows = frame.count();
        for (int i = 0; i < count; i++) {
            long key = keys[i];
            offsets[i] = MISSING;
            if (positions[i] < 0) {
                continue;
            }
            // An earlier key of these may have changed the place.
            int place = numbered.placeOf(key);
            boolean isPending = pending.isLive(place) && pending.words(place)[pending.offset(place)] == key;
            long[] source = isPending ? pending.words(place) : chunks.chunk(positions[i]);
            int at = isPending ? pending.offset(place) : chunks.offset(positions[i]);
            if (source == words) {
                offsets[i] = at;
            } else if (source[at] == key) {
                offsets[i] = rows * width;
                numbered.put(keys, i, pending.placeOf(rows));
                frame.keep();
                System.arraycopy(source, at, words, rows++ * width, width);
            }
        }
    }
}

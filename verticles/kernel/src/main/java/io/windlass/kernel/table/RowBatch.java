package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;

/**
 * Finds the committed rows of many keys at once. Each step is a short loop over all keys, so that the processor
 * overlaps their cache misses. The result is valid until a committed row moves.
 */
public final class RowBatch {
    private final CommittedTable<?> committed;
    private final Chunks chunks;
    private final int keyWords;

    /** The position of each key's row, or -1. */
    private final int[] positions;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    RowBatch(CommittedTable<?> committed, int capacity) {
        this.committed = committed;
        this.chunks = committed.chunks;
        this.keyWords = committed.keyWords;
        this.positions = new int[capacity];
    }

    /** Finds and prefetches the rows of {@code count} keys, whose words follow each other. */
    public void load(long[] keys, int count) {
        touched += committed.index.locate(keys, 0, keyWords, count, positions);
        touched += chunks.prefetch(positions, count);
        for (int i = 0; i < count; i++) {
            if (has(i) && !hasKey(i, keys)) {
                positions[i] = committed.rowOf(keys, i * keyWords);
            }
        }
    }

    private boolean hasKey(int i, long[] keys) {
        boolean isSame = word(i, 0) == keys[i * keyWords];
        for (int word = 1; word < keyWords; word++) {
            isSame &= word(i, word) == keys[i * keyWords + word];
        }
        return isSame;
    }

    /** Whether the key at {@code i} was found. */
    public boolean has(int i) {
        return positions[i] >= 0;
    }

    /** A word of its row. A decision may use it only if no event changes it. */
    public long word(int i, int index) {
        return chunks.chunk(positions[i])[chunks.offset(positions[i]) + index];
    }

    /** Sets the words at {@code indexes} of a found row with a one-word key, for an event that has committed. */
    public void update(int i, long key, int[] indexes, long[] values) {
        Invariant.hold(word(i, 0) == key, "a row has moved since it was found");
        committed.update(positions[i], indexes, values);
    }
}

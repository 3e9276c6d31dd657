package io.windlass.kernel.table;

import java.util.Arrays;
import java.util.Optional;

/**
 * Finds the rows of many keys at once. Each step is a short loop over all keys, so that the processor overlaps their
 * cache misses. It finds only rows whose insertion has committed, and is valid until a committed row moves.
 */
public final class RowBatch {
    private final CommittedTable<?> committed;
    private final Chunks chunks;
    private final Optional<PendingRows> pending;
    private final int keyWords;
    private final long[] keys;

    /** The position of each key's committed row, or -1. */
    private final int[] positions;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    RowBatch(CommittedTable<?> committed, Optional<PendingRows> pending, int capacity) {
        this.committed = committed;
        this.chunks = committed.chunks;
        this.pending = pending;
        this.keyWords = committed.keyWords;
        this.keys = new long[capacity * keyWords];
        this.positions = new int[capacity];
    }

    /** The words of the keys, one key after the other. The caller fills them. */
    public long[] keys() {
        return keys;
    }

    /** Finds and prefetches the rows of the first {@code count} keys. */
    public void load(int count) {
        touched += committed.index.locate(keys, 0, keyWords, count, positions);
        touched += chunks.prefetch(positions, count);
        for (int i = 0; i < count; i++) {
            if (has(i) && !hasKey(i)) {
                positions[i] = committed.rowOf(keys, i * keyWords);
            }
        }
        if (pending.isPresent() && pending.get().hasEnds()) {
            Arrays.fill(positions, -1);
        } else if (pending.isPresent() && committed.index instanceof NumberedIndex) {
            touched += pending.get().prefetch(keys, count);
        }
    }

    private boolean hasKey(int i) {
        boolean isSame = word(i, 0) == keys[i * keyWords];
        for (int word = 1; word < keyWords; word++) {
            isSame &= word(i, word) == keys[i * keyWords + word];
        }
        return isSame;
    }

    /** Whether the key at {@code i} was found. None is while a removal waits for its commit. */
    public boolean has(int i) {
        return positions[i] >= 0;
    }

    /** A word of the committed row. A decision may use it only if no event changes it. */
    public long word(int i, int index) {
        return chunks.chunk(positions[i])[chunks.offset(positions[i]) + index];
    }

    /**
     * Brings the decided row of a one-word key into the open frame, for an event that changes it there.
     *
     * @return its offset in {@link #frame}
     */
    public int open(int i) {
        PendingRows rows = pending.orElseThrow();
        int place = rows.find(keys[i]);
        return place == 0 ? rows.keepCopy(chunks.chunk(positions[i]), chunks.offset(positions[i])) : rows.reopen(place);
    }

    /** The rows of the open frame; valid until another one enters it. */
    public long[] frame() {
        return pending.orElseThrow().open().words();
    }
}

package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;
import java.util.function.IntPredicate;

/**
 * The index of a {@link RowType#isNumbered numbered} table. The key contains the row's number, which
 * is its position until the table is {@linkplain #retain compacted}. So it needs no search.
 */
final class NumberedIndex implements RowIndex {
    private static final String STRAY = "a row's position does not match its key";
    private static final long NUMBER_MASK = (1L << RowType.NUMBER_BITS) - 1;
    private static final long NUMBER_MAX = 1 << 30;

    private final Chunks rows;
    private NumberGaps gaps = new NumberGaps();

    NumberedIndex(Chunks rows) {
        this.rows = rows;
    }

    @Override
    public int find(long first, long second, long third, long fourth) {
        int row = likely(first, second, third, fourth);
        return row >= 0 && first(row) == first ? row : -1;
    }

    /** Stores nothing: {@link #find} sees the row once it is appended. */
    @Override
    public int findOrAdd(long first, long second, long third, long fourth, int row) {
        int found = find(first, second, third, fourth);
        Invariant.hold(found >= 0 || numbered(first) == row, STRAY);
        return found;
    }

    @Override
    public int likely(long first, long second, long third, long fourth) {
        long row = numbered(first);
        return row >= 0 && row < rows.count() ? (int) row : -1;
    }

    @Override
    public long locate(long[] keys, int at, int stride, int count, int[] positions) {
        for (int i = 0; i < count; i++) {
            positions[i] = likely(keys[at + i * stride], 0, 0, 0);
        }
        return 0;
    }

    /** Prefetches nothing: this index has no slots. */
    @Override
    public long near(long hash) {
        return 0;
    }

    /** A row's position cannot be derived from a hash. */
    @Override
    public long nearRow(long hash) {
        return 0;
    }

    /** The row may be a tombstone. A higher number than the next one leaves a gap. */
    @Override
    public void add(int row) {
        long number = number(row);
        long next = row + 1L + gaps.count();
        Invariant.hold(next <= number && number <= NUMBER_MAX, STRAY);
        for (; next < number; next++) {
            gaps.add(next - 1);
        }
    }

    /** Nothing to do: the row's tombstone matches no key. */
    @Override
    public void remove(int row) {}

    @Override
    public void move(int row, int to) {
        throw new Invariant(STRAY);
    }

    /** Nothing to do: this index has no slots. */
    @Override
    public void reserve(int count) {}

    @Override
    public NumberedIndex copy(Chunks sameRows) {
        NumberedIndex copy = new NumberedIndex(sameRows);
        copy.gaps = gaps.copy();
        return copy;
    }

    @Override
    public void clear() {
        gaps = new NumberGaps();
    }

    @Override
    public long memoryBytes() {
        return gaps.memoryBytes();
    }

    long nextNumber() {
        return rows.count() + gaps.count() + 1;
    }

    /**
     * Moves the rows that {@code keeps} chooses by position over the others and the tombstones. The last row stays as a
     * tombstone, which keeps the next number.
     *
     * @return the number of tombstones that are left
     */
    int retain(IntPredicate keeps) {
        int last = rows.next() - 1;
        int kept = 0;
        int tombstones = 0;
        clear();
        for (int row = 0; row <= last; row++) {
            boolean stays = !isTombstone(first(row)) && keeps.test(row);
            if (stays || row == last) {
                rows.copy(row, kept);
                if (!stays) {
                    end(kept);
                    tombstones++;
                }
                add(kept++);
            }
        }
        while (rows.count() > kept) {
            rows.removeLast();
        }
        return tombstones;
    }

    /** Fails unless a key has this number. */
    static void mustBe(long number, long key) {
        Invariant.hold((key & NUMBER_MASK) == number, STRAY);
    }

    /** Replaces a row by its tombstone: the negative number, which matches no key, and zeros. */
    void end(int row) {
        long tombstone = -number(row);
        rows.erase(row)[rows.offset(row)] = tombstone;
    }

    private long number(int row) {
        long first = first(row);
        return isTombstone(first) ? -first : first & NUMBER_MASK;
    }

    /** Whether the first word of a row is a tombstone. */
    static boolean isEnded(RowType<?> type, long first) {
        return type.isNumbered() && isTombstone(first);
    }

    private static boolean isTombstone(long first) {
        return first < 0 && first >= -NUMBER_MAX;
    }

    private long numbered(long word) {
        return gaps.row((word & NUMBER_MASK) - 1);
    }

    private long first(int row) {
        return rows.chunk(row)[rows.offset(row)];
    }
}

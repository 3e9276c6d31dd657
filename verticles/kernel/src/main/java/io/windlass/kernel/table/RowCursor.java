package io.windlass.kernel.table;

/** A reusable view of one row's words, for hot paths where allocating row objects costs too much. */
public final class RowCursor {
    private final long[] copy;
    private long[] words;
    private int at;

    /** Creates a zeroed cursor for rows of {@code type}. */
    public RowCursor(RowType<?> type) {
        this.copy = new long[type.words()];
        this.words = copy;
    }

    /** A word of the row, from 0. */
    public long word(int index) {
        return words[at + index];
    }

    /** Shows a row in place, with its later changes. */
    @SuppressWarnings("ReferenceEquality")
    public void moveTo(long[] rows, int offset) {
        // Storing a reference incurs a GC write barrier.
        if (words != rows) {
            words = rows;
        }
        at = offset;
    }

    /** Shows a copy of a row. */
    void take(long[] chunk, int from) {
        System.arraycopy(chunk, from, copy, 0, copy.length);
        moveTo(copy, 0);
    }
}

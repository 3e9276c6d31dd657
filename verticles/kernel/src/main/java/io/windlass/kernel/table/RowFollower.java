package io.windlass.kernel.table;

/**
 * Listens to changes of a table's committed rows to keep a view up to date. Called on the
 * partition's loop; it must neither retain nor modify the words.
 *
 * <p>While a frame commits, other tables and the byte store may be ahead or behind. A view over
 * several tables or over texts should therefore only record which rows change, and read them when
 * the frame has {@link #settled}.
 */
public interface RowFollower {
    /**
     * A row is about to change, or to be discarded.
     *
     * @param row the row's zero-based position, stable until {@link #moves} is called
     * @param words holds the old row, starting at {@code at}
     */
    void leaves(int row, long[] words, int at);

    /** A row was inserted or updated. */
    void enters(int row, long[] words, int at);

    /** A row is about to be removed. Like {@link #leaves}, but no {@link #enters} follows. */
    default void ends(int row, long[] words, int at) {
        leaves(row, words, at);
    }

    /**
     * A row moves into the gap left by a removed row. During this call it is readable at both
     * positions.
     *
     * @param from the old position
     * @param to the new position
     * @param words holds the row, starting at {@code at}
     */
    default void moves(int from, int to, long[] words, int at) {
        leaves(from, words, at);
        enters(to, words, at);
    }

    /**
     * Called when all tables and the byte store are consistent: after each frame that has changed this table, and
     * after all rows are loaded at startup.
     */
    default void settled() {}

    /**
     * Prefetches the data that {@link #leaves} and {@link #enters} will need for an upcoming
     * change.
     *
     * @param words holds the row, starting at {@code at}; the old and the new row each get a call
     */
    default void touch(long[] words, int at) {}

    /** The view's approximate memory use in bytes; polled after its table has changed. */
    default long memoryBytes() {
        return 0;
    }
}

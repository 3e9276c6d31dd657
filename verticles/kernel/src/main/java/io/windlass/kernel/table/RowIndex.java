package io.windlass.kernel.table;

/**
 * Finds the rows of one table by their keys.
 *
 * <p>Keys are passed as four words to avoid an allocation per call.
 */
interface RowIndex {
    /** Creates the index that suits {@code type}, over the still empty {@code rows}. */
    static RowIndex of(RowType<?> type, Chunks rows) {
        return type.isNumbered() ? new NumberedIndex(rows) : new HashedIndex(rows, type.keyWords());
    }

    /** The row number of a key, or -1. */
    int find(long first, long second, long third, long fourth);

    /** The probable place of a key's row, or -1 if there is none; the row is not read. */
    int likely(long first, long second, long third, long fourth);

    /** Prefetches the index slot for {@code hash}. The result has no meaning. */
    long near(long hash);

    /** Prefetches the row for {@code hash}, if there is one. The result has no meaning. */
    long nearRow(long hash);

    /** Returns the row number of a key; if it is absent, maps it to {@code row} and returns -1. */
    int findOrAdd(long first, long second, long third, long fourth, int row);

    /** Adds the key of a row that is not in the index yet. */
    void add(int row);

    /** Removes the key of {@code row}, which must still be readable. */
    void remove(int row);

    /** Maps the key of {@code row}, which must still be readable, to position {@code to}. */
    void move(int row, int to);

    /** Reserves capacity for a total of {@code count} rows, to avoid resizing while they load. */
    void reserve(int count);

    /** An index with the same keys over {@code rows}, which has the same rows in the same positions. */
    RowIndex copy(Chunks rows);

    /** Removes all keys. */
    void clear();

    /** Frees the capacity that far more rows have left behind. */
    default void trim() {}

    /** The memory held, in bytes. */
    long memoryBytes();

    /**
     * Sets the position of the row that probably has each key, or -1 if none has. Reads no row. The keys begin at
     * {@code at}, {@code stride} words apart. The result has no meaning.
     */
    long locate(long[] keys, int at, int stride, int count, int[] positions);
}

package io.windlass.kernel.table;

/**
 * Finds the newest pending row of each key; see {@link PendingRows} for the form of a place. A key
 * is passed as four words or as an encoded row.
 */
interface PendingPlaces {
    /** Creates the implementation that suits the keys of {@code type}. */
    static PendingPlaces of(RowType<?> type, PendingRows rows) {
        return type.isNumbered() ? new NumberedPlaces(rows) : new HashedPlaces(rows, type.keyWords());
    }

    /** The place of a key's newest row, or 0. */
    int find(long first, long second, long third, long fourth);

    /** The place of the newest row with the key of the row at {@code at}, or 0. */
    int find(long[] row, int at);

    /** Prefetches the index slot for {@code hash}. The result has no meaning. */
    long near(long hash);

    /** Prefetches the index slot for a one-word key. The result has no meaning. */
    long nearNumber(long key);

    /** Maps the key of the row at {@code at} to {@code place}, replacing any earlier mapping. */
    void put(long[] row, int at, int place);

    /**
     * Unmaps {@code place} from the key of the row at {@code at}. A mapping to a newer row of that
     * key remains.
     */
    void remove(long[] row, int at, int place);

    /** Removes all mappings, and frees their memory. */
    void clear();
}

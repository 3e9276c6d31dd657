package io.windlass.kernel.table;

/**
 * The type of a table: its name and the layout of its rows.
 *
 * <p>The first {@link #keyWords()} words of a row are its key. The layout is part of the snapshot
 * and digest format: once released, it may only gain words at its end, see {@link #wordsIn}.
 *
 * @param <R> an immutable row
 */
public interface RowType<R> {
    /**
     * The number of bits of a key that hold the row's number in a {@link #isNumbered numbered}
     * table.
     */
    int NUMBER_BITS = 32;

    /** The table's name, unique in its partition, lower case with hyphens; never changed. */
    String name();

    /** The number of words of the key, 1 to 4. */
    int keyWords();

    /**
     * Whether the key is one word whose lowest {@link #NUMBER_BITS} bits are the row's number,
     * counted from 1 in insertion order: such a row is found without a search.
     */
    default boolean isNumbered() {
        return false;
    }

    /** Whether rows are only inserted, always under a new key, and never updated or removed. */
    default boolean isAppendOnly() {
        return false;
    }

    /**
     * For an <em>ageing</em> table, the index of the word that holds the sequence of the inserting
     * event; otherwise 0.
     *
     * <p>An ageing table is append-only. Its oldest rows are evicted to files, so a key must be
     * declared with {@link Rows#need} before it is looked up.
     */
    default int sequenceWord() {
        return 0;
    }

    /**
     * For an ageing table, the index of the key word that starts with a 48-bit millisecond
     * timestamp in time-based ids (UUIDv7, ULID); otherwise -1. Such ids use no memory once they
     * are old.
     */
    default int timeWord() {
        return -1;
    }

    /**
     * For an ageing table, whether its rows stay until memory is tight, however slowly it grows.
     */
    default boolean isHot() {
        return false;
    }

    /** For an ageing table, whether even its new rows are seldom read, and so leave early. */
    default boolean isCold() {
        return false;
    }

    /** Whether the oldest rows are evicted to files. */
    default boolean isAgeing() {
        return sequenceWord() > 0;
    }

    /** The number of words of a row, the key included. */
    int words();

    /**
     * The number of words that a row has in a {@link io.windlass.kernel.format format}. Words of later formats are 0 in
     * older rows. While they are, snapshots and digests are those of the older layout. Append-only tables cannot grow.
     */
    default int wordsIn(int format) {
        return words();
    }

    /**
     * The index of the word that refers to the byte store, in a layout by hand; otherwise 0. It lets an event with
     * results add such rows, though not replace or remove them.
     */
    default int textWord() {
        return 0;
    }

    /** Writes a row as {@link #words()} words from index {@code at}. */
    void write(R row, long[] words, int at);

    /** Reads back what {@link #write} wrote. */
    R read(long[] words, int at);

    /** Describes a row for the census of holders. A table whose rows own texts adds their length. */
    default SampledRow sampled(R row, ByteStore texts) {
        return new SampledRow(row, 0);
    }

    /** The count that its meter shows. */
    default long metered(TableSource committed) {
        return committed.rows(this).count();
    }
}

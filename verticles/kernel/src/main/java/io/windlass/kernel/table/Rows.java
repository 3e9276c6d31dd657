package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The rows of one table as one reader sees them: decided or committed. Used on the partition's loop
 * only.
 *
 * @param <R> an immutable row
 */
public interface Rows<R> {
    /** The row with this key. */
    Optional<R> find(Key key);

    /**
     * Like {@link #find}, for a key of an ageing table that could not be declared ahead.
     *
     * @throws RowNotFetchedException if the row may be in a file; the key is then declared
     */
    default Optional<R> lookUp(Key key) {
        return find(key);
    }

    /** Whether there is a row with this key. */
    default boolean contains(Key key) {
        return find(key).isPresent();
    }

    /**
     * Reads one word of the row with the one-word {@code key}, which must exist. Cheaper than
     * decoding the row.
     */
    long word(long key, int index);

    /**
     * Reads one word of the row with {@code key}; returns {@code otherwise} if there is no such
     * row.
     */
    long word(Key key, int index, long otherwise);

    /**
     * Copies the row with the one-word {@code key} into {@code cursor}; returns false if there is
     * none.
     */
    boolean seek(long key, RowCursor cursor);

    /** Inserts a row or replaces the one with its key. Called by events only. */
    void put(R row);

    /** Inserts a row whose key is known to be absent. Called by events only. */
    default void add(R row) {
        put(row);
    }

    /** Changes the row with the one-word {@code key}, which must exist. Called by events only. */
    void change(long key, RowChange change);

    /**
     * Removes the row with {@code key}, which must exist. Called by events only. Not supported by
     * append-only tables.
     */
    default void remove(Key key) {
        throw new Invariant("rows of this table cannot be removed");
    }

    /** The number of rows, in memory or not. */
    long count();

    /** The key of the committed row of a numbered table that has this number; 0 if there is none. */
    default long keyOf(long number) {
        throw new Invariant("only committed rows have numbers");
    }

    /** The number for the next row of a numbered table. Numbers of removed rows are not reused. */
    default long nextNumber() {
        throw new Invariant("rows of this table have no numbers");
    }

    /**
     * Removes the rows of a numbered table whose keys {@code keeps} refuses, and frees their memory. The others change
     * their positions.
     */
    default void retain(LongPredicate keeps) {
        throw new Invariant("only committed rows of a numbered table are compacted");
    }

    /**
     * Every committed row in memory, in an order determined by the log: insertion order, until rows
     * are removed. For views that rebuild themselves.
     */
    void forEach(Consumer<R> reader);

    /**
     * Adds a follower of the committed rows, and passes it all existing rows first. Does nothing
     * for decided rows.
     */
    default void follow(RowFollower follower) {}

    /** The number of the committed row with this key, as passed to followers; -1 for none. */
    default int numberOf(Key key) {
        throw new Invariant("only committed rows have numbers");
    }

    /** Reads one word of the committed row with the number {@code row}. */
    default long wordAt(int row, int index) {
        throw new Invariant("only committed rows have numbers");
    }

    /** The keys that were written and are not committed, in that order. A key may come more than once. */
    default List<Key> uncommitted() {
        return List.of();
    }

    /** A number that grows whenever rows are taken back without an event, which outdates all that derives from them. */
    default long rollbacks() {
        throw new Invariant("these rows count no rollbacks");
    }

    /** Prefetches the index slot of {@code key}. The result has no meaning. */
    default long touch(Key key) {
        return 0;
    }

    /**
     * Declares that {@code key} will be looked up, and prefetches it. This is required before a
     * lookup in an ageing table, whose row may have to be fetched from a file. The result has no
     * meaning.
     */
    default long need(Key key) {
        return touch(key);
    }

    /** Prefetches the row with the one-word {@code key}. The result has no meaning. */
    default long touchRow(long key) {
        return 0;
    }

    /** Reserves capacity for a total of {@code rows} committed rows, before many are added. */
    default void reserve(int rows) {}

    /** A reusable look-up of up to {@code capacity} committed rows, in a table whose rows change. */
    default RowBatch batch(int capacity) {
        throw new Invariant("these rows are not found in batches");
    }

    /** The same for decided rows of a numbered table that events will change. */
    default OpenRows openRows(int capacity) {
        throw new Invariant("these rows are not changed in batches");
    }

    /** A reusable batch of up to {@code capacity} new rows, for an ageing table. */
    default AppendBatch appendBatch(int capacity) {
        throw new Invariant("these rows are not added in batches");
    }
}

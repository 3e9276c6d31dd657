package io.windlass.kernel.table;

import io.windlass.base.check.Invariant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One table of a partition: its committed rows, and the leader's uncommitted changes.
 *
 * @param <R> an immutable row
 */
interface Table<R> {
    /** Creates the implementation that suits {@code type}. */
    static <R> Table<R> of(RowType<R> type, ChangeFlags flags) {
        if (type.isAgeing()) {
            return new AgeingTable<>(type, flags);
        }
        return type.isAppendOnly() ? new AppendedTable<>(type, flags) : new LayeredTable<>(type, flags);
    }

    /** The type of its rows. */
    RowType<R> type();

    /** The rows as the leader decided them. */
    Rows<R> decided();

    /** The committed rows; written by followers and replay. */
    Rows<R> committed();

    /** Fails if the open frame is the first to use words that {@code format} lacks. */
    default void requireFormat(int format) {}

    /** Ends the open frame, which has rows of this table. */
    void seal();

    /** Commits the rows of the oldest sealed frame. */
    void commit();

    /** Discards every uncommitted row. */
    void drop();

    /** Notifies views that all tables are consistent with the last frame. */
    default void settled() {}

    /** The sum of the hashes of the committed rows. */
    long digest();

    /** The committed rows as they are now. */
    FrozenTable freeze();

    /** The same with their {@link DerivedState}, if another table can share these rows. */
    default FrozenTable freezeIndexed() {
        return freeze();
    }

    /** Reserves capacity for a total of {@code rows} rows. */
    void reserve(int rows);

    /** Takes the committed rows that {@code filler} appends. */
    void load(Consumer<Chunks> filler);

    /** Fills this empty table with the rows of a {@link #freezeIndexed}. */
    default void adopt(Consumer<Chunks> filler, DerivedState known) {
        throw new Invariant(type().name() + " shares no rows");
    }

    /** Removes all rows. */
    void clear();

    /** Frees the buffers and the capacity that only further writes would use. */
    void trim();

    /** The memory held, in bytes. */
    long memoryBytes();

    /** The storage of the committed rows; empty if they are evicted to files. */
    default Optional<Chunks> lastingRows() {
        return Optional.empty();
    }
}

package io.windlass.kernel.table;

import java.util.Optional;

/** Provides a feature's state with its tables, showing either decided or committed rows. */
public interface TableSource {
    /** The rows of the table of this type. */
    <R> Rows<R> rows(RowType<R> type);

    /** The committed rows of another feature, if the partition has it. Their changes give the reader no work. */
    default <R> Optional<Rows<R>> foreignRows(RowType<R> type) {
        return Optional.of(rows(type));
    }

    /** The byte store of the partition. */
    ByteStore bytes();
}

package io.windlass.kernel.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the keys that one reader has declared in ageing tables: reports which must be fetched from
 * files, and caches the results.
 */
public final class Naming {
    private final List<AgeingRows<?>> tables;

    Naming(List<AgeingRows<?>> tables) {
        this.tables = tables;
    }

    /** Clears the declared keys and keeps the fetched rows. */
    public void begin() {
        tables.forEach(AgeingRows::clearNames);
    }

    /** The declared keys that need a file lookup. */
    public List<PossiblyArchivedKey> doubts() {
        List<PossiblyArchivedKey> doubts = new ArrayList<>();
        tables.forEach(table -> table.addDoubts(doubts));
        return doubts;
    }

    /** Caches the result of a file lookup: the row's words, or empty if there is no row. */
    public void answer(PossiblyArchivedKey doubt, Optional<long[]> row) {
        for (AgeingRows<?> table : tables) {
            if (table.name().equals(doubt.table())) {
                table.answer(doubt.key(), row);
            }
        }
    }

    /** Clears the declared keys and the fetched rows, for an eviction or a new reader. */
    public void clear() {
        begin();
        tables.forEach(AgeingRows::clearFetched);
    }

    /** Caches a failed lookup: reading the key throws an {@code UncheckedIOException}. */
    public void fail(PossiblyArchivedKey doubt, IOException cause) {
        tables.stream()
                .filter(table -> table.name().equals(doubt.table()))
                .forEach(table -> table.fail(doubt.key(), cause));
    }
}

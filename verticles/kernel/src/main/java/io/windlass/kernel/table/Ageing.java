package io.windlass.kernel.table;

import io.windlass.kernel.archive.Filters;
import io.windlass.kernel.archive.RowsToSeal;
import io.windlass.kernel.archive.SealedFileInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Manages the ageing tables of one partition, and tracks which of their rows are in memory, in
 * files, or both. Used on the partition's loop only.
 *
 * <p>Eviction is not observable: it changes neither what rules read nor the digest or the row
 * count.
 */
public final class Ageing {
    private final Map<String, AgeingTable<?>> tables = new TreeMap<>();

    Ageing(Collection<Table<?>> all) {
        for (Table<?> table : all) {
            if (table instanceof AgeingTable<?> ageing) {
                tables.put(table.type().name(), ageing);
            }
        }
    }

    /** Tracks the keys that decisions declare. */
    public Naming decided() {
        return new Naming(views(AgeingTable::decided));
    }

    /** Tracks the keys that questions declare. */
    public Naming committed() {
        return new Naming(views(AgeingTable::committed));
    }

    /**
     * Marks a file boundary in each table that has gained at least {@code rows} rows since its last
     * boundary.
     */
    public void mark(int rows) {
        tables.values().forEach(table -> table.mark(rows));
    }

    /**
     * Marks the boundary of a small file in each table that is {@link RowType#isCold cold} or grows
     * slowly. The rows of such a file leave memory as soon as it is durable.
     *
     * @param nowNanos the time of the newest event
     * @param slowRows the minimum number of rows in such a file, unless the table is cold
     */
    public void markEarly(long nowNanos, int slowRows) {
        tables.values().forEach(table -> table.markEarly(nowNanos, slowRows));
    }

    /** Marks a file boundary behind all rows of a table. */
    public void markAll(String table) {
        tables.get(table).mark(1);
    }

    public boolean hasFilesDue(String table) {
        return tables.get(table).filesDue() > 0;
    }

    /** The rows for the next file to write, in a layout that nodes of {@code format} read. */
    public Optional<RowsToSeal> due(int format) {
        return tables.values().stream()
                .map(table -> table.due(format))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The number of files still to write, including one in progress. */
    public int filesDue() {
        return tables.values().stream().mapToInt(AgeingTable::filesDue).sum();
    }

    /** Records that the rows from {@link #due} are now in a durable file. */
    public void sealed(SealedFileInfo holding, Filters known) {
        tables.get(holding.shape().table()).sealed(holding, known);
    }

    /**
     * Evicts archived rows from memory; returns whether any were evicted.
     *
     * @param newest the number of newest rows to keep per table
     * @param most the maximum number of rows to evict per table
     */
    public boolean leave(long newest, int most) {
        boolean any = false;
        for (AgeingTable<?> table : tables.values()) {
            any |= table.leave(newest, most);
        }
        return any;
    }

    /**
     * Makes the tables discard new rows after updating the digest and the count. For callers that
     * only apply events and never decide.
     */
    public void keepNone() {
        tables.values().forEach(AgeingTable::keepNone);
    }

    /** Discards all but the newest rows of each table, although no file has them. For a replay, which writes none. */
    public void keepNewest(int rows) {
        tables.values().forEach(table -> table.keepNewest(rows));
    }

    /** The memory used by evictable rows, in bytes. */
    public long memoryBytes() {
        return tables.values().stream().mapToLong(AgeingTable::rowBytes).sum();
    }

    /** All files, oldest first within each table. */
    public List<SealedFileInfo> holdings() {
        List<SealedFileInfo> all = new ArrayList<>();
        tables.values().forEach(table -> all.addAll(table.holdings()));
        return all;
    }

    /** The number of files of all tables. */
    public int files() {
        return tables.values().stream()
                .mapToInt(table -> table.holdings().size())
                .sum();
    }

    /** The number of files of a table. */
    public int files(String table) {
        return tables.get(table).holdings().size();
    }

    /** The number of a table's files with evicted rows. */
    public int leftFiles(String table) {
        return tables.get(table).leftFiles();
    }

    /** Resets the tables so that their only rows are those in the files {@code holdings}. */
    public void begin(List<SealedFileInfo> holdings, Function<String, Filters> filters) {
        for (AgeingTable<?> table : tables.values()) {
            List<SealedFileInfo> own = holdings.stream()
                    .filter(each -> each.shape().table().equals(table.type().name()))
                    .toList();
            table.begin(own, filters.apply(table.type().name()));
        }
    }

    private List<AgeingRows<?>> views(Function<AgeingTable<?>, AgeingRows<?>> view) {
        return tables.values().stream().<AgeingRows<?>>map(view).toList();
    }
}

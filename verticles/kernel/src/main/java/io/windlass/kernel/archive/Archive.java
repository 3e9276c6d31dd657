package io.windlass.kernel.archive;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The sealed files of one partition. Used on the reader's loop only, though returned values may
 * cross threads.
 */
public final class Archive implements Closeable {
    private final Disk disk;
    private final ArchiveFiles files;
    private final SealedFileCache open;
    private final LongSupplier filterBytes;
    private final Map<String, ArchivedTable> tables = new TreeMap<>();

    /** The sort buffers, shared because only one file is written at a time. */
    private final SealedOrder order = new SealedOrder();

    private Optional<SealedWriter> writer = Optional.empty();

    /**
     * Creates the archive in {@code logDirectory} without opening any file.
     *
     * @param filterBytes the memory budget for the newest filters of all tables
     */
    public Archive(Disk disk, String logDirectory, LongSupplier filterBytes) {
        this.disk = disk;
        this.files = new ArchiveFiles(disk, logDirectory);
        this.open = new SealedFileCache(disk, files);
        this.filterBytes = filterBytes;
    }

    /**
     * Opens exactly the files that a snapshot names, with their index. Headers and hashes are verified now
     * if the index lacks their file, and everything else when it is read.
     */
    public void open(List<SealedFileInfo> named) throws IOException {
        close();
        Map<String, List<SealedFileInfo>> byTable = new TreeMap<>();
        Set<String> there = Set.copyOf(files.names());
        for (SealedFileInfo holding : named) {
            if (!there.contains(holding.name())) {
                throw new IOException("the file " + files.path(holding) + " is missing");
            }
            byTable.computeIfAbsent(holding.shape().table(), any -> new ArrayList<>())
                    .add(holding);
        }
        for (Map.Entry<String, List<SealedFileInfo>> own : byTable.entrySet()) {
            table(own.getKey()).open(own.getValue());
        }
    }

    /**
     * Takes a step of merging each index; false if no merge is due. The filters of a table's next file show the result.
     */
    public boolean merge() throws IOException {
        boolean hasMerged = false;
        for (ArchivedTable table : tables.values()) {
            hasMerged |= table.merge();
        }
        return hasMerged;
    }

    /** Whether a part of an index is damaged or mostly expired, which {@link #merge} mends. */
    public boolean needsRebuild() {
        return tables.values().stream().anyMatch(ArchivedTable::needsRebuild);
    }

    /** The number of filters that new ids probe only because merges are behind. */
    public int backlog() {
        return tables.values().stream().mapToInt(ArchivedTable::backlog).sum();
    }

    /** Deletes all files except {@code holdings}. The deleted rows can be rebuilt from the log. */
    public void keepOnly(Collection<SealedFileInfo> holdings) throws IOException {
        Set<String> kept = new HashSet<>();
        holdings.forEach(holding -> kept.add(holding.name()));
        for (String name : files.names()) {
            if (!kept.contains(name)) {
                disk.delete(files.path(name));
            }
        }
    }

    /** The filters of a table's sealed files. */
    public Filters filters(String table) {
        return table(table).filters();
    }

    /**
     * Creates the writer for a table's next file, without writing yet. The previous writer must no
     * longer be used.
     */
    public SealedWriter writer(RowsToSeal rows) {
        SealedFileInfo holding = rows.holding();
        ArchivedTable table = table(holding.shape().table());
        table.begin();
        SealedWriter next = new SealedWriter(disk, open, files.path(holding), table, rows, order);
        writer = Optional.of(next);
        return next;
    }

    /**
     * Looks up the row with {@code key}.
     *
     * @param hash of the key
     * @param time the timestamp in the key's id, see {@link RowsToSeal#time}
     * @throws DamagedArchiveException if a block is corrupt
     */
    public Optional<long[]> find(String table, long hash, long time, long[] key) throws IOException {
        ArchivedTable found = tables.get(table);
        Invariant.hold(found != null, "a row is looked for in files that are not open");
        return found.find(hash, time, key);
    }

    /**
     * Prepares to remove expired rows from the files of a table.
     *
     * @param named its files as of a cut, the oldest first
     * @param from the number of the first file to look at
     * @param scopes the first key words of the rows that are still looked up, as of the same cut
     */
    public SealedThinning thinning(List<SealedFileInfo> named, int from, Set<Long> scopes) {
        return new SealedThinning(
                disk,
                open,
                table(named.get(0).shape().table()),
                named,
                from,
                row -> scopes.contains(row[0]) ? Optional.of(row) : Optional.empty(),
                false);
    }

    /** Prepares to pass every row of the files {@code named} through a sieve. */
    public SealedThinning sifting(List<SealedFileInfo> named, RowSieve sieve) {
        return new SealedThinning(disk, open, table(named.get(0).shape().table()), named, 0, sieve, true);
    }

    /**
     * Closes all files and abandons any unfinished one, which is written again after the next
     * start.
     */
    @Override
    public void close() throws IOException {
        List<ArchivedTable> closing = List.copyOf(tables.values());
        tables.clear();
        open.close();
        if (writer.isPresent()) {
            writer.get().close();
        }
        for (ArchivedTable table : closing) {
            table.close();
        }
    }

    private ArchivedTable table(String name) {
        return tables.computeIfAbsent(
                name, any -> new ArchivedTable(disk, open, files.directory(), name, this::filterShare));
    }

    /** Tables with small files keep to a small budget of their own, so they take no share. */
    private long filterShare() {
        long large =
                tables.values().stream().filter(ArchivedTable::hasLargeFiles).count();
        return filterBytes.getAsLong() / Math.max(1, large);
    }
}

package io.windlass.kernel.table;

import io.windlass.kernel.archive.SealedFileInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A frozen copy of a partition's committed rows at one sequence.
 *
 * <p>Created on the loop in time proportional to the number of chunks, not rows. Any single thread
 * may read it while the loop continues, see {@link FrozenChunks}. It takes memory for each row that
 * changes until its {@link #release}.
 */
public final class Cut {
    private final List<RowType<?>> types;
    private final Map<String, FrozenTable> tables;
    private final List<SealedFileInfo> holdings;
    private final FrozenBytes bytes;
    private final long digest;

    Cut(
            List<RowType<?>> types,
            Map<String, FrozenTable> tables,
            List<SealedFileInfo> holdings,
            FrozenBytes bytes,
            long digest) {
        this.types = types;
        this.tables = tables;
        this.holdings = holdings;
        this.bytes = bytes;
        this.digest = digest;
    }

    /** Every row of a table, in order of first insertion, except archived rows. */
    public <R> void forEach(RowType<R> type, Consumer<R> reader) {
        tables.get(type.name()).forEach(type, reader);
    }

    /** The archive files that the cut depends on, oldest first within each table. */
    public List<SealedFileInfo> holdings() {
        return holdings;
    }

    /**
     * Names the next file of a table in place of its rows, before the cut is read. Returns false if the file has rows
     * from after the cut; no later file may be passed then.
     */
    public boolean referTo(SealedFileInfo file) {
        boolean isWithin = tables.get(file.shape().table()).skip(file.count());
        if (isWithin) {
            holdings.add(file);
        }
        return isWithin;
    }

    /** The bytes under a reference of the byte store. */
    public byte[] bytes(long reference) {
        return bytes.get(reference);
    }

    /** The digest of all rows; see {@link Tables#digest()}. */
    public long digest() {
        return digest;
    }

    /** All tables, piece by piece, in the order that {@link Tables#load} takes them. */
    public List<CutPart> parts() {
        return parts(false);
    }

    /** The same for a single read in that order: each piece releases its rows. */
    public List<CutPart> drain() {
        return parts(true);
    }

    private List<CutPart> parts(boolean releases) {
        List<CutPart> parts = new ArrayList<>();
        types.forEach(type -> tables.get(type.name()).addTo(parts, type.wordsIn(1), releases));
        bytes.addTo(parts, releases);
        return parts;
    }

    /** Releases the rows and byte strings after their last read. Any thread. */
    public void release() {
        tables.values().forEach(FrozenTable::release);
        bytes.chunks().release();
    }

    /** Whether the partition has a table. */
    public boolean has(RowType<?> type) {
        return tables.containsKey(type.name());
    }

    FrozenTable table(String name) {
        return tables.get(name);
    }

    FrozenBytes byteStore() {
        return bytes;
    }
}

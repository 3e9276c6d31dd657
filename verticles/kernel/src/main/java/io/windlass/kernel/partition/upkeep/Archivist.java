package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.archive.Archive;
import io.windlass.kernel.archive.Filters;
import io.windlass.kernel.archive.RowsToSeal;
import io.windlass.kernel.archive.SealedFileInfo;
import io.windlass.kernel.archive.SealedWriter;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.table.Ageing;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Naming;
import io.windlass.kernel.table.PossiblyArchivedKey;
import io.windlass.kernel.table.RowNotFetchedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Schedules the writing of archive files, the eviction of archived rows, and lookups in the
 * archive. Disk I/O runs on the reader's loop, everything else on the partition's.
 */
public final class Archivist {
    /** The delay before retrying a file that could not be written. */
    private static final long REST_NANOS = 1_000_000_000L;

    /** The rows that leave at a time while memory is tight: one command can add a thousand. */
    private static final int TIGHT_ROWS = 4_096;

    /** The size of a full file of ids, in early files. Smaller ones would keep the index merging. */
    private static final int EARLY_FILES = 12;

    private final PartitionPorts world;
    private final Limits.Ids limits;
    private final SpaceGuard room;
    private final Archive archive;
    private final Ageing ageing;
    private final IntSupplier format;
    private final PartitionObserver observer;
    private Runnable whenMoved = () -> {};
    private Runnable whenEnded = () -> {};
    private volatile int filesDue;
    private boolean isSealing;
    private boolean isResting;
    private boolean isClosed;
    private Optional<WaitingCut> waiting = Optional.empty();

    /** Both are used on the reader's loop only. */
    private boolean isMerging;

    private boolean hasMergeFailed;

    /** A cut that is read once the archive has so many {@code files}. */
    private record WaitingCut(Cut cut, int files, Runnable reader) {}

    /** Receives the results of archive lookups. */
    public interface Receiver {
        /** Receives each key's row, or empty if it has none, on the partition's loop. */
        void found(Map<PossiblyArchivedKey, Optional<long[]>> rows, Map<PossiblyArchivedKey, IOException> unreadable);
    }

    Archivist(
            PartitionPorts world,
            Limits.Ids limits,
            SpaceGuard room,
            Archive archive,
            Ageing ageing,
            IntSupplier format,
            PartitionObserver observer) {
        this.world = world;
        this.limits = limits;
        this.room = room;
        this.archive = archive;
        this.ageing = ageing;
        this.format = format;
        this.observer = observer;
    }

    /**
     * Sets the callback for when rows are archived or evicted, after which keys must be declared
     * again.
     */
    public void whenMoved(Runnable action) {
        whenMoved = action;
    }

    /** Sets the callback for when writing a file has succeeded or failed. */
    void whenEnded(Runnable action) {
        whenEnded = action;
    }

    /** Whether a file is being made. */
    boolean isSealing() {
        return isSealing;
    }

    /** Whether the last attempt to make a file has failed, and the next has not begun. */
    boolean isStuck() {
        return isResting;
    }

    /** Whether rows are waiting to be archived, including after a failed attempt. */
    boolean isBehind() {
        return filesDue > 0;
    }

    /** Like {@link #makeFiles()}, after a frame with the time {@code nowNanos}. */
    void makeFiles(long nowNanos) {
        ageing.markEarly(nowNanos, room.fileRows() / EARLY_FILES);
        makeFiles();
    }

    /** Makes a file if enough rows wait for one and none is being made. */
    void makeFiles() {
        ageing.mark(room.fileRows());
        makeIfDue();
    }

    /**
     * Writes the files that are due or half full, lets a cut of this moment name them in place of their rows, and then
     * runs its reader. If a file fails, the cut keeps the rows.
     */
    void sealBefore(Cut cut, Runnable reader) {
        ageing.mark(room.fileRows() / 2);
        makeIfDue();
        waiting = Optional.of(new WaitingCut(cut, files() + filesDue, reader));
        if (!isSealing) {
            endWait();
        }
    }

    /** Runs the reader of {@link #sealBefore} now, if it still waits. */
    void endWait() {
        Optional<WaitingCut> ended = waiting;
        waiting = Optional.empty();
        ended.ifPresent(one -> one.reader.run());
    }

    private void makeIfDue() {
        filesDue = ageing.filesDue();
        if (filesDue == 0 || isSealing || isResting || isClosed) {
            return;
        }
        Optional<RowsToSeal> due = ageing.due(format.getAsInt());
        if (due.isPresent()) {
            isSealing = true;
            long since = world.clock().monotonicNanos();
            world.readerLoop().execute(() -> begin(due.get(), since));
        }
    }

    /**
     * Evicts up to {@code rows} rows per table; true if any left, which invalidates the declared
     * keys.
     */
    public boolean leave(int rows) {
        boolean hasMoved =
                ageing.leave(room.isTight() ? 0 : limits.hot(), room.isTight() ? Math.max(rows, TIGHT_ROWS) : rows);
        if (hasMoved) {
            whenMoved.run();
        }
        return hasMoved;
    }

    /** The number of files. A key that no file had stays absent from files until it changes. */
    public int files() {
        return ageing.files();
    }

    /** Looks keys up in the files. After an {@code IOException} for {@code onError}, the receiver is still called. */
    public void fetch(List<PossiblyArchivedKey> doubts, Receiver receiver, Consumer<Throwable> onError) {
        Map<String, Integer> files = new HashMap<>();
        doubts.forEach(doubt -> files.put(doubt.table(), ageing.files(doubt.table())));
        Receiver unlessLate = (rows, unreadable) -> {
            unreadable.values().forEach(onError);
            // A row may meanwhile have been evicted to a file that was not searched.
            if (files.keySet().stream().anyMatch(table -> ageing.leftFiles(table) > files.get(table))) {
                fetch(doubts, receiver, onError);
            } else {
                receiver.found(rows, unreadable);
            }
        };
        world.readerLoop().execute(() -> fetchThere(doubts, unlessLate, onError));
    }

    /** Runs a reader of committed rows, and repeats it until it lacks no archived row. */
    public void read(Runnable reader, Consumer<Throwable> onError) {
        read(reader, new HashMap<>(), onError);
    }

    private void read(
            Runnable reader, Map<PossiblyArchivedKey, Optional<long[]>> fetched, Consumer<Throwable> onError) {
        Naming naming = ageing.committed();
        naming.clear();
        fetched.forEach(naming::answer);
        try {
            reader.run();
        } catch (RowNotFetchedException missing) {
            int searched = files();
            Receiver again = (rows, unreadable) -> {
                if (!unreadable.isEmpty()) {
                    onError.accept(unreadable.values().iterator().next());
                } else if (!isClosed) {
                    if (files() != searched) {
                        fetched.values().removeIf(Optional::isEmpty);
                    }
                    fetched.putAll(rows);
                    read(reader, fetched, onError);
                }
            };
            fetch(naming.doubts(), again, cause -> {
                if (!(cause instanceof IOException)) {
                    onError.accept(cause);
                }
            });
        } catch (RuntimeException | Error bug) {
            onError.accept(bug);
        }
    }

    /** Closes the archive. */
    void close() {
        isClosed = true;
        endWait();
        world.readerLoop().execute(() -> {
            try {
                archive.close();
            } catch (IOException e) {
                world.partitionLoop().execute(() -> observer.sealingFailed(e));
            }
        });
    }

    private void fetchThere(List<PossiblyArchivedKey> doubts, Receiver receiver, Consumer<Throwable> onError) {
        try {
            Map<PossiblyArchivedKey, Optional<long[]>> rows = new HashMap<>();
            Map<PossiblyArchivedKey, IOException> unreadable = new LinkedHashMap<>();
            for (PossiblyArchivedKey doubt : doubts) {
                try {
                    rows.put(doubt, archive.find(doubt.table(), doubt.hash(), doubt.time(), doubt.words()));
                } catch (IOException e) {
                    unreadable.put(doubt, e);
                }
            }
            if (archive.needsRebuild()) {
                merge();
            }
            world.partitionLoop().execute(() -> receiver.found(rows, unreadable));
        } catch (RuntimeException e) {
            world.partitionLoop().execute(() -> onError.accept(e));
        }
    }

    /** Runs on the reader's loop, which owns the files. */
    private void begin(RowsToSeal rows, long since) {
        try {
            SealedWriter writer = archive.writer(rows);
            new SteppedWork(world, writer::step, () -> filesDue - 1, () -> written(writer, since), this::failed)
                    .begin();
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    private void written(SealedWriter writer, long since) {
        SealedFileInfo holding = writer.holding();
        Filters filters = writer.filters();
        long nanos = world.clock().monotonicNanos() - since;
        world.partitionLoop().execute(() -> written(holding, filters, nanos));
        hasMergeFailed = false;
        merge();
    }

    private void merge() {
        if (!isMerging && !hasMergeFailed) {
            isMerging = true;
            new SteppedWork(world, archive::merge, archive::backlog, () -> isMerging = false, this::notMerged).begin();
        }
    }

    /** The merge is tried again after the next file. */
    private void notMerged(Exception why) {
        isMerging = false;
        hasMergeFailed = true;
        world.partitionLoop().execute(() -> observer.sealingFailed(why));
    }

    private void written(SealedFileInfo holding, Filters filters, long nanos) {
        isSealing = false;
        ageing.sealed(holding, filters);
        if (waiting.isPresent() && (!waiting.get().cut.referTo(holding) || files() == waiting.get().files)) {
            endWait();
        }
        whenMoved.run();
        observer.sealed(holding.count(), holding.lastSequence(), nanos);
        makeIfDue();
        whenEnded.run();
    }

    /** Keeps the rows in memory and schedules a retry. */
    private void failed(Exception why) {
        world.partitionLoop().execute(() -> {
            isSealing = false;
            isResting = true;
            endWait();
            if (isClosed) {
                return;
            }
            observer.sealingFailed(why);
            world.partitionLoop().schedule(this::goOn, REST_NANOS);
            whenEnded.run();
        });
    }

    private void goOn() {
        isResting = false;
        makeIfDue();
    }
}

package io.windlass.kernel.archive;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * The sealed files of one table with their filters. Used on the reader's loop only.
 *
 * <pre>
 *   the id's time is in the range of its file     in a timed filter, probed only for that range
 *   the id has another time, or none              in a filter that is always probed
 * </pre>
 */
final class ArchivedTable {
    /** A table with smaller files grows slowly, so it can afford to probe filters on disk. */
    private static final int LARGE_FILE_ROWS = 1 << 16;

    private static final long SMALL_BUDGET_BYTES = 256 << 10;

    /** A byte for four rows holds a sixteenth of the filters, which keeps their number low. */
    private static final int ROWS_FOR_BYTE = 4;

    private final LongSupplier filterBytes;
    private final List<SealedFile> files = new ArrayList<>();
    private final FilterMemory memory;
    private final FilterChain timed;
    private final FilterChain others;
    private long rowsInFiles;
    private boolean hasLargeFiles;

    /**
     * @param filterPath maps the name of a spilled filter to its path
     * @param filterBytes how much memory full filters may take
     */
    ArchivedTable(Disk disk, UnaryOperator<String> filterPath, LongSupplier filterBytes) {
        this.memory = new FilterMemory(this::budget);
        this.filterBytes = filterBytes;
        this.timed = new FilterChain(
                disk,
                number -> filterPath.apply("timed-" + number),
                file -> files.get(file).timedHashes(),
                memory);
        this.others = new FilterChain(
                disk,
                number -> filterPath.apply("other-" + number),
                file -> files.get(file).otherHashes(),
                memory);
    }

    /**
     * Starts a new file. By now the partition's loop has the latest filters, so old filter memory
     * can be reused.
     */
    void begin() {
        memory.reuse();
    }

    /** Runs one step of reserving filter capacity for the next file; true if more steps remain. */
    boolean prepare(SealedHeader next) throws IOException {
        int rows = next.holding().count();
        hasLargeFiles = rows >= LARGE_FILE_ROWS;
        return timed.prepare(files.size(), rows, rows - next.others(), next.times())
                || others.prepare(files.size(), rows, next.others(), IdTimes.ALL);
    }

    /** Runs {@link #prepare} to completion. */
    void makeRoom(SealedHeader next) throws IOException {
        boolean isLeft = prepare(next);
        while (isLeft) {
            isLeft = prepare(next);
        }
    }

    /** Adds a key of the next file to the filters; see {@link SealedFile.Known}. */
    void expect(long hash, boolean isOther) {
        (isOther ? others : timed).add(hash);
    }

    /** Adds the next file, after all its keys have been passed to {@link #expect}. */
    void add(SealedFile file) {
        Invariant.hold(
                files.isEmpty()
                        || holding(files.get(files.size() - 1)).lastSequence()
                                < holding(file).firstSequence(),
                "the rows of an event are in two files");
        files.add(file);
        rowsInFiles += holding(file).count();
    }

    boolean hasLargeFiles() {
        return hasLargeFiles;
    }

    private long budget() {
        long small = Math.max(SMALL_BUDGET_BYTES, rowsInFiles / ROWS_FOR_BYTE);
        return Math.min(filterBytes.getAsLong(), hasLargeFiles ? Long.MAX_VALUE : small);
    }

    /** The filters for the partition's loop. */
    Filters filters() {
        memory.handedOver();
        return new Filters(others.runs(), timed.runs(), memory.bytes());
    }

    /** Looks up the row with {@code key}, searching the newest files first. */
    Optional<long[]> find(long hash, long time, long[] key) throws IOException {
        Sought sought = new Sought(hash, time, key);
        Optional<long[]> found = find(timed.runs(), files.size(), true, sought);
        return found.isPresent() ? found : find(others.runs(), files.size(), false, sought);
    }

    /** The key that is looked for. */
    private record Sought(long hash, long time, long[] key) {}

    /**
     * @param end the number of the file after the last run
     * @param isTimed true to search only files whose time range contains the key's time, false for
     *     only the others
     */
    private Optional<long[]> find(List<FilterRun> runs, int end, boolean isTimed, Sought sought) throws IOException {
        int endOfRun = end;
        for (int i = runs.size() - 1; i >= 0; i--) {
            FilterRun run = runs.get(i);
            if (run.mayHold(sought.hash, sought.time)) {
                Optional<long[]> found = run.parts().isEmpty()
                        ? find(run.first(), endOfRun, isTimed, sought)
                        : find(run.parts(), endOfRun, isTimed, sought);
                if (found.isPresent()) {
                    return found;
                }
            }
            endOfRun = run.first();
        }
        return Optional.empty();
    }

    private Optional<long[]> find(int first, int end, boolean isTimed, Sought sought) throws IOException {
        for (int number = end - 1; number >= first; number--) {
            SealedFile file = files.get(number);
            if (file.header().times().has(sought.time) == isTimed) {
                Optional<long[]> found = file.find(sought.hash, sought.key);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static SealedFileInfo holding(SealedFile file) {
        return file.header().holding();
    }

    /** The file with a number; the oldest has 0. */
    SealedFile file(int number) {
        return files.get(number);
    }

    /** Replaces a file by one with fewer rows. A merge of filters may be reading the old one. */
    void replace(int number, SealedFile thinned) throws IOException {
        files.set(number, thinned);
        timed.abandonMerge();
        others.abandonMerge();
    }
}

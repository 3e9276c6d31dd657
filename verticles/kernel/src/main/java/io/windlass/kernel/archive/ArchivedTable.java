package io.windlass.kernel.archive;

import io.windlass.kernel.ports.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The sealed files of one table with their index. Used on the reader's loop only.
 *
 * <pre>
 *   the id's time is in the range of its file     in a timed run, probed only for that range
 *   the id has another time, or none              in a run that is always probed
 * </pre>
 *
 * <p>The partition's loop probes the filters that it received last. So the memory and the files of a replaced run are
 * released only when that loop is known to have newer ones.
 */
final class ArchivedTable {
    /** The files of a run in memory. A start reads their hashes, and a lookup may search them all. */
    static final int RECENT_FILES = 16;

    /** A false positive stalls a batch while all these files are searched. A larger filter has far fewer. */
    private static final int SPARE_FILES = 4;

    /** A table with smaller files grows slowly, so it can afford to probe filters on disk. */
    private static final int LARGE_FILE_ROWS = 1 << 16;

    private static final long SMALL_BUDGET_BYTES = 256 << 10;

    /** A byte for four rows holds a sixteenth of the filters, which keeps merges rare. */
    private static final int ROWS_FOR_BYTE = 4;

    /** The filters that share the budget: the newest and a spare one, for timed ids and for others. */
    private static final int FILTERS = 4;

    /** The number of unmerged runs at which a new file waits for merges. */
    private static final int BACKLOG_MAX = 16;

    private final LongSupplier filterBytes;
    private final SealedFiles sealed;
    private final IndexFiles files;
    private final IndexLevels timed;
    private final IndexLevels others;

    /** The pieces of filters are reused, because the garbage collector would copy new ones in a pause. */
    private final List<long[]> spare = new ArrayList<>();

    /** The runs that the partition's loop may probe until it receives {@link #published}. */
    private List<IndexRun> inUse = List.of();

    /** The runs that were sent to the partition's loop last. */
    private List<IndexRun> published = List.of();

    /** The filters in memory that files have replaced. */
    private final List<BlockedFilter> retired = new ArrayList<>();

    private Optional<RunWriter> flush = Optional.empty();
    private BlockedFilter timedFilter;
    private BlockedFilter otherFilter;

    /** The number of sealed files whose keys are all in runs. */
    private int indexed;

    /** The first file of the runs that take new keys. */
    private int recent;

    private boolean hasLargeFiles;
    private boolean hasGarbage = true;
    private boolean hasWriteFailed;

    /**
     * @param filterBytes how much memory filters may take
     */
    ArchivedTable(Disk disk, SealedFileCache cache, String directory, String name, LongSupplier filterBytes) {
        this.filterBytes = filterBytes;
        this.sealed = new SealedFiles(cache);
        this.files = new IndexFiles(disk, cache, sealed, directory, name);
        this.timed = new IndexLevels(files, sealed, /* isTimed= */ true);
        this.others = new IndexLevels(files, sealed, /* isTimed= */ false);
    }

    /** Loads the index of {@code named}, and checks and adds the files that it lacks. */
    void open(List<SealedFileInfo> named) throws IOException {
        named.forEach(sealed::add);
        IndexFiles.Coverage kept = files.load();
        kept.runs().forEach(run -> levels(run).runs().add(run));
        recent = kept.files();
        for (indexed = recent; indexed < named.size(); indexed++) {
            begin();
            SealedFile file = sealed.get(indexed);
            while (prepare(file.header())) {
                // Each step writes or allocates a part.
            }
            file.check(this::expect);
        }
    }

    /** Starts a new file. By now the partition's loop has the filters that were published last. */
    void begin() {
        hasWriteFailed = false;
        for (BlockedFilter filter : List.copyOf(retired)) {
            if (published.stream().noneMatch(run -> run.filter() == filter)) {
                retired.remove(filter);
                spare.addAll(filter.content());
            }
        }
        hasGarbage |= inUse.stream().anyMatch(run -> run.isStored() && !published.contains(run));
        inUse = published;
    }

    /** Runs one step of making room for the keys of the next file; true if more steps remain. */
    boolean prepare(SealedHeader next) throws IOException {
        int rows = next.holding().count();
        int timedRows = rows - next.others();
        hasLargeFiles = rows >= LARGE_FILE_ROWS;
        if (indexed - recent >= RECENT_FILES || !hasRoom(timed, timedRows) || !hasRoom(others, next.others())) {
            recent = indexed;
            // A failed attempt at the next file has extended the newest runs already.
            runs().filter(run -> run.first() < recent && run.end() > recent)
                    .toList()
                    .forEach(run -> levels(run).put(run.withEnd(recent, IdTimes.NONE)));
        }
        if (indexed == sealed.size()) {
            files.limitTo(coverage());
        }
        if (!hasWriteFailed && catchUp()) {
            return true;
        }
        if (timedRows > 0) {
            timedFilter = extend(timed, timedRows, rows, next.times());
        }
        if (next.others() > 0) {
            otherFilter = extend(others, next.others(), rows, IdTimes.ALL);
        }
        if (runs().anyMatch(run -> run.filter().makePiece(this::allocate))) {
            return true;
        }
        if (recent == indexed) {
            // Spare buffers that the new filters did not take are of no further use.
            spare.clear();
        }
        return false;
    }

    /** Adds a key of the next file to the filters; see {@link SealedFile.Known}. */
    void expect(long hash, boolean isOther) {
        (isOther ? otherFilter : timedFilter).add(hash);
    }

    /** Adds the next file, after all its keys have been passed to {@link #expect}. */
    void add(SealedFile file) {
        sealed.add(file.header().holding());
        sealed.set(indexed++, file);
    }

    boolean hasLargeFiles() {
        return hasLargeFiles;
    }

    /** The filters for the partition's loop. */
    Filters filters() {
        published = runs().toList();
        return new Filters(others.runs(), timed.runs(), memoryBytes());
    }

    /** Looks up the row with {@code key}. */
    Optional<long[]> find(long hash, long time, long[] key) throws IOException {
        try {
            Optional<long[]> found = timed.find(hash, time, key);
            return found.isPresent() ? found : others.find(hash, time, key);
        } catch (IOException e) {
            files.revoke();
            throw e;
        }
    }

    /** The file with a number; the oldest has 0. */
    SealedFile file(int number) throws IOException {
        return sealed.get(number);
    }

    /** Replaces a file without timed ids by one with fewer rows. */
    void replace(int number, SealedFile thinned) throws IOException {
        int expired = file(number).header().others() - thinned.header().others();
        sealed.set(number, thinned);
        others.thinned(number, expired);
        save();
    }

    boolean needsRebuild() {
        return runs().anyMatch(run -> run.isStored() && run.needsRebuild());
    }

    int backlog() {
        return timed.backlog() + others.backlog();
    }

    /** Takes a step of a merge; false if none is due. */
    boolean merge() throws IOException {
        return merge(others) || merge(timed);
    }

    /** Abandons the runs that are being written. */
    void close() throws IOException {
        abandonFlush();
        timed.abandonMerges();
        others.abandonMerges();
    }

    private boolean merge(IndexLevels levels) throws IOException {
        try {
            if (!levels.plan()) {
                return false;
            }
            if (!levels.step()) {
                save();
            }
        } catch (IOException | RuntimeException e) {
            levels.abandonMerges();
            hasGarbage = true;
            while (deleteGarbage()) {
                // The merge may have failed for lack of space.
            }
            if (levels.blame(e)) {
                return true;
            }
            if (e instanceof DamagedArchiveException) {
                files.revoke();
            }
            throw e;
        }
        return true;
    }

    /** Takes a step of the writes that precede a new file. They may fail as long as the filters fit in memory. */
    private boolean catchUp() throws IOException {
        try {
            return deleteGarbage() || flush() || (backlog() >= BACKLOG_MAX && merge());
        } catch (IOException e) {
            abandonFlush();
            hasWriteFailed = true;
            if (full().isPresent() && memoryBytes() > filterBytes.getAsLong()) {
                throw e;
            }
            return false;
        }
    }

    /** Takes a step of storing a full run; false if there is none. */
    private boolean flush() throws IOException {
        Optional<IndexRun> full = full();
        if (full.isEmpty()) {
            return false;
        }
        RunWriter writer = flush.orElseGet(() -> new RunWriter(files, full.get(), new RunInputs()));
        flush = Optional.of(writer);
        if (!writer.step()) {
            flush = Optional.empty();
            levels(writer.run()).put(writer.run());
            retired.add(full.get().filter());
            save();
        }
        return true;
    }

    private Optional<IndexRun> full() {
        return runs().filter(run -> !run.isStored() && run.first() < recent).findFirst();
    }

    private void abandonFlush() throws IOException {
        Optional<RunWriter> abandoned = flush;
        flush = Optional.empty();
        if (abandoned.isPresent()) {
            abandoned.get().close();
        }
    }

    private void save() throws IOException {
        files.save(coverage());
        hasGarbage = true;
    }

    private IndexFiles.Coverage coverage() {
        int covered =
                runs().filter(run -> !run.isStored()).mapToInt(IndexRun::first).reduce(recent, Math::min);
        return new IndexFiles.Coverage(
                covered, runs().filter(IndexRun::isStored).toList());
    }

    /** Takes a step of deleting the files of replaced runs; false if there are none. */
    private boolean deleteGarbage() throws IOException {
        if (hasGarbage) {
            files.listFiles();
            hasGarbage = false;
        }
        Stream<IndexRun> flushed = flush.stream().map(RunWriter::run);
        return files.deleteStep(
                Stream.of(runs(), published.stream(), inUse.stream(), timed.unfinished(), others.unfinished(), flushed)
                        .flatMap(some -> some));
    }

    private Optional<IndexRun> filling(IndexLevels levels) {
        return levels.runs().stream().filter(run -> run.first() >= recent).findFirst();
    }

    private boolean hasRoom(IndexLevels levels, int keys) {
        return filling(levels).map(run -> run.filter().hasRoom(keys)).orElse(true);
    }

    /** Extends the newest run to the next file, or starts one, and returns its filter. */
    private BlockedFilter extend(IndexLevels levels, int keys, int rows, IdTimes times) {
        IndexRun run = filling(levels)
                .orElseGet(() ->
                        new IndexRun(IndexRun.IN_MEMORY, indexed, indexed, times, 0, 0, false, newFilter(keys, rows)));
        levels.put(run.withEnd(indexed + 1, times));
        return run.filter();
    }

    private BlockedFilter newFilter(int keys, int rows) {
        long small = Math.max(SMALL_BUDGET_BYTES, sealed.rows() / ROWS_FOR_BYTE);
        long budget = Math.min(filterBytes.getAsLong(), hasLargeFiles ? Long.MAX_VALUE : small);
        long wanted = Math.max((long) keys * (RECENT_FILES + (hasLargeFiles ? SPARE_FILES : 0)), rows / RECENT_FILES);
        return new BlockedFilter(Math.max(keys, Math.min(wanted, BlockedFilter.keys(budget / FILTERS))));
    }

    private long[] allocate(int words) {
        for (int i = spare.size() - 1; i >= 0; i--) {
            if (spare.get(i).length == words) {
                return BlockedFilter.cleared(spare.remove(i));
            }
        }
        return new long[words];
    }

    private long memoryBytes() {
        Stream<BlockedFilter> filling = runs().filter(run -> !run.isStored()).map(IndexRun::filter);
        return Stream.concat(filling, retired.stream())
                        .mapToLong(BlockedFilter::bytes)
                        .sum()
                + spare.stream()
                        .mapToLong(piece -> (long) piece.length * Long.BYTES)
                        .sum();
    }

    private IndexLevels levels(IndexRun run) {
        return run.times().equals(IdTimes.ALL) ? others : timed;
    }

    private Stream<IndexRun> runs() {
        return Stream.concat(timed.runs().stream(), others.runs().stream());
    }
}

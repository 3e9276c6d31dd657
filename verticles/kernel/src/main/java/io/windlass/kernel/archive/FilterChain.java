package io.windlass.kernel.archive;

import io.windlass.kernel.ports.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A sequence of filters, each covering consecutive files of a table.
 *
 * <pre>
 *   files     0 1 ... 15 | 16 ... 47      | 48 ...
 *   filters   first      | twice as large | four times, until one takes its share of the memory
 *
 *   on disk                                             | in memory
 *   [ four runs as one ] [ four runs as one ] [run] [run] [run] [newest] [next]
 * </pre>
 *
 * <p>When memory is short, the oldest full filter is spilled to disk, where every four filters of
 * the same level are merged into one. A new key is therefore tested against few filters, however
 * many files there are. Used on the reader's loop only.
 */
final class FilterChain {
    /** The number of files that a filter covers at least, assuming files of equal size. */
    private static final long FIRST_FILES = 16;

    private static final int MERGED = 4;

    /** A filter is mapped as a whole, and a mapping must be smaller than 2 GiB. */
    private static final long KEYS_MAX = BlockedFilter.keys(1L << 30);

    private final Disk disk;
    private final IntFunction<String> paths;
    private final IntFunction<HashCursor> keys;
    private final FilterMemory memory;
    private final List<FilterRun> runs = new ArrayList<>();
    private Optional<BlockedFilter> next = Optional.empty();
    private Optional<FilterWork> mover = Optional.empty();
    private Optional<FilterMerger> merger = Optional.empty();

    /** The number of the oldest filters that are on disk. */
    private int onDisk;

    /** The index of the first run in the current merge. */
    private int mergedFrom;

    /** The number of filter files that were begun. */
    private int filterFiles;

    /**
     * @param paths maps the number of a spilled filter to its path
     * @param keys maps a file number to the key hashes that this chain covers
     */
    FilterChain(Disk disk, IntFunction<String> paths, IntFunction<HashCursor> keys, FilterMemory memory) {
        this.disk = disk;
        this.paths = paths;
        this.keys = keys;
        this.memory = memory;
    }

    List<FilterRun> runs() {
        return runs;
    }

    /**
     * Runs one step of reserving capacity for the next file's keys; true if more steps remain. The
     * next filter is allocated piece by piece as the current one fills, because allocating it at
     * once would stall the loop.
     *
     * @param file the number of the next file
     * @param rows how many rows it has
     * @param count how many of its keys go into this chain
     * @param times the time range of those keys
     */
    boolean prepare(int file, int rows, int count, IdTimes times) throws IOException {
        if (move() || merge()) {
            return true;
        }
        if (count == 0) {
            return false;
        }
        boolean isFull = runs.isEmpty() || !newest().filter().hasRoom(count);
        if (isFull && next.isPresent() && !next.get().hasRoom(count)) {
            // It was sized for the smaller files before a burst.
            memory.leave(next.get().content());
            next = Optional.empty();
        }
        BlockedFilter filter = next.orElseGet(() -> new BlockedFilter(capacityFor(rows, count)));
        next = Optional.of(filter);
        if ((isFull || filter.madeShare() < newest().filter().filledShare()) && filter.makePiece(memory::take)) {
            return true;
        }
        if (isFull) {
            next = Optional.empty();
            runs.add(new FilterRun(file, filter, times, List.of()));
        }
        runs.set(runs.size() - 1, newest().with(times));
        return false;
    }

    /** Adds a key of the next file. */
    void add(long hash) {
        newest().filter().add(hash);
    }

    private FilterRun newest() {
        return runs.get(runs.size() - 1);
    }

    private long capacityFor(int rows, int count) {
        long wanted = runs.isEmpty()
                ? Math.max(count * FIRST_FILES, rows / FIRST_FILES)
                : Math.max(count * FIRST_FILES, newest().filter().capacity() * 2);
        return Math.max(count, Math.min(wanted, memory.keysMax()));
    }

    /**
     * Runs one step of spilling the oldest full filter to disk; false if none needs to be spilled.
     */
    private boolean move() throws IOException {
        if (mover.isEmpty()) {
            if (!memory.isShort() || onDisk >= runs.size() - 1) {
                return false;
            }
            BlockedFilter oldest = runs.get(onDisk).filter();
            mover = Optional.of(new FilterMover(fileFor(oldest), oldest));
        }
        FilterWork work = mover.get();
        if (!isLeft(work)) {
            mover = Optional.empty();
            FilterRun run = runs.get(onDisk);
            runs.set(onDisk, run.with(work.file().filter()));
            onDisk++;
            memory.leave(run.filter().content());
        }
        return true;
    }

    /**
     * Runs one step of merging four filters on disk. Returns false if there is nothing to merge, or
     * if the merge is ahead of the newest filter's fill level, which paces it.
     */
    private boolean merge() throws IOException {
        if (merger.isEmpty()) {
            beginMerging();
        }
        if (merger.isEmpty() || merger.get().doneShare() > newest().filter().filledShare()) {
            return false;
        }
        FilterMerger work = merger.get();
        if (!isLeft(work)) {
            merger = Optional.empty();
            List<FilterRun> parts = runs.subList(mergedFrom, mergedFrom + MERGED);
            FilterRun merged = FilterRun.of(work.file().filter(), List.copyOf(parts));
            parts.clear();
            runs.add(mergedFrom, merged);
            onDisk -= MERGED - 1;
        }
        return true;
    }

    /** Starts merging the oldest four runs that have the same level and fit into one mapping. */
    private void beginMerging() {
        for (int from = 0; from + MERGED <= onDisk && merger.isEmpty(); from++) {
            List<FilterRun> parts = runs.subList(from, from + MERGED);
            long capacity =
                    parts.stream().mapToLong(run -> run.filter().capacity()).sum();
            if (capacity <= KEYS_MAX
                    && parts.get(0).level() == parts.get(MERGED - 1).level()) {
                beginMerging(from);
            }
        }
    }

    private void beginMerging(int from) {
        List<HashCursor> all = IntStream.range(
                        runs.get(from).first(), runs.get(from + MERGED).first())
                .mapToObj(keys)
                .toList();
        long count = all.stream().mapToLong(HashCursor::count).sum();
        if (count > KEYS_MAX) {
            return;
        }
        BlockedFilter filter = new BlockedFilter(count);
        merger = Optional.of(new FilterMerger(fileFor(filter), filter, all));
        mergedFrom = from;
    }

    private FilterFile fileFor(BlockedFilter filter) {
        return new FilterFile(disk, paths.apply(filterFiles++), filter);
    }

    private boolean isLeft(FilterWork work) throws IOException {
        try {
            return work.step();
        } catch (IOException | RuntimeException e) {
            mover = mover.filter(other -> other != work);
            merger = merger.filter(other -> other != work);
            work.file().close();
            throw e;
        }
    }

    /** Gives up the merge in progress; it begins anew with the next file. */
    void abandonMerge() throws IOException {
        Optional<FilterMerger> abandoned = merger;
        merger = Optional.empty();
        if (abandoned.isPresent()) {
            abandoned.get().file().close();
        }
    }
}

package io.windlass.kernel.archive;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The runs of a table's timed ids or of its other ids, oldest first, and their merges.
 *
 * <p>A stored run has one of three levels, by its share of all keys. Once there are three, it is merged with the run
 * before it unless that has a higher level. The ratio between levels grows with the cube root of the keys, so their
 * number stays the same. Runs with separate time ranges are not merged, since an id probes only one of them.
 */
final class IndexLevels {
    private static final int LEVELS = 3;

    private final IndexFiles files;
    private final SealedFiles sealed;
    private final boolean isTimed;
    private final List<IndexRun> runs = new ArrayList<>();

    /** The merges in progress, newest runs first: a long merge pauses for the short ones. */
    private final ArrayDeque<RunWriter> merges = new ArrayDeque<>();

    IndexLevels(IndexFiles files, SealedFiles sealed, boolean isTimed) {
        this.files = files;
        this.sealed = sealed;
        this.isTimed = isTimed;
    }

    List<IndexRun> runs() {
        return runs;
    }

    /** The runs that merges are writing. */
    Stream<IndexRun> unfinished() {
        return merges.stream().map(RunWriter::run);
    }

    /** Replaces the runs that {@code run} was made from. */
    void put(IndexRun run) {
        runs.removeIf(old -> run.covers(old.first()));
        runs.add(run);
        runs.sort(Comparator.comparingInt(IndexRun::first));
    }

    /** Looks up the row with {@code key}, searching the newest files first. */
    Optional<long[]> find(long hash, long time, long[] key) throws IOException {
        for (int i = runs.size() - 1; i >= 0; i--) {
            // The filter of a file that is being written may not be allocated yet.
            if (runs.get(i).first() == sealed.size() || !runs.get(i).mayHold(hash, time)) {
                continue;
            }
            int[] numbers = candidates(runs.get(i), hash)
                    .filter(number -> number < sealed.size())
                    .sorted()
                    .distinct()
                    .toArray();
            for (int at = numbers.length - 1; at >= 0; at--) {
                Optional<long[]> found = sealed.get(numbers[at]).find(hash, key);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** The numbers of the sealed files of a run that may have a hash. */
    private IntStream candidates(IndexRun run, long hash) {
        if (run.filter().isDamaged(hash)) {
            put(run.withStale(run.keys()));
        }
        if (run.hasEntries()) {
            try {
                IntStream.Builder found = IntStream.builder();
                HashCursor entries = files.entries(run);
                for (entries.seek(hash); entries.isAt(hash); entries.skip()) {
                    found.add(entries.sealedFile());
                }
                return found.build().filter(run::covers);
            } catch (IOException damaged) {
                put(run.withStale(run.keys()));
            }
        }
        return IntStream.range(run.first(), run.end());
    }

    /** Notes that rows have left a sealed file, which a merge may be reading. */
    void thinned(int file, int rows) throws IOException {
        runs.replaceAll(run -> run.covers(file) ? run.withStale(rows) : run);
        if (unfinished().anyMatch(run -> run.covers(file))) {
            abandonMerges();
        }
    }

    /** The number of runs beyond one for each level that a new id probes. */
    int backlog() {
        return Math.max(0, stored() - firstOverlapping() - LEVELS);
    }

    /** Starts a merge if one is due, and returns whether any is in progress. */
    boolean plan() throws IOException {
        int end = stored();
        int busyEnd = merges.isEmpty() ? 0 : merges.element().run().end();
        int overlapping = firstOverlapping();
        long total = runs.subList(overlapping, end).stream()
                .mapToLong(IndexRun::keys)
                .sum();
        for (int last = end - 1; last >= 0 && runs.get(last).first() >= busyEnd && merges.size() < LEVELS; last--) {
            double ratio = Math.max(
                    2,
                    StrictMath.cbrt(
                            (double) total / Math.max(1, runs.get(end - 1).keys())));
            int first = last;
            long keys = runs.get(last).keys();
            while (end - overlapping >= LEVELS
                    && first > overlapping
                    && runs.get(first - 1).first() >= busyEnd
                    && level(runs.get(first - 1).keys(), total, ratio) <= level(keys, total, ratio)) {
                first--;
                keys += runs.get(first).keys();
            }
            if (first < last || runs.get(last).needsRebuild()) {
                merges.push(merge(List.copyOf(runs.subList(first, last + 1))));
                break;
            }
        }
        return !merges.isEmpty();
    }

    /** Takes a step of the newest merge; false if that has ended it. */
    boolean step() throws IOException {
        if (merges.element().step()) {
            return true;
        }
        put(merges.pop().run());
        return false;
    }

    /** Marks a run for a rebuild if {@code failure} names its entries; false if there is none. */
    boolean blame(Exception failure) {
        Optional<IndexRun> damaged = runs.stream()
                .filter(run -> String.valueOf(failure.getMessage())
                        .contains(files.entryFile(run).path()))
                .findFirst();
        damaged.ifPresent(run -> put(run.withStale(run.keys())));
        return damaged.isPresent();
    }

    void abandonMerges() throws IOException {
        while (!merges.isEmpty()) {
            merges.pop().close();
        }
    }

    private static int level(long keys, long total, double ratio) {
        if (keys * ratio >= total) {
            return 2;
        }
        return keys * ratio * ratio >= total ? 1 : 0;
    }

    /** The number of the oldest runs that are in files. */
    private int stored() {
        return (int) runs.stream().takeWhile(IndexRun::isStored).count();
    }

    /** The index from which all stored runs contain the middle of the newest one's time range. */
    private int firstOverlapping() {
        int first = stored();
        IdTimes newest = first == 0 ? IdTimes.NONE : runs.get(first - 1).times();
        while (first > 0 && runs.get(first - 1).times().has((newest.first() + newest.last()) / 2)) {
            first--;
        }
        return first;
    }

    private RunWriter merge(List<IndexRun> parts) throws IOException {
        RunInputs inputs = new RunInputs();
        IdTimes times = IdTimes.NONE;
        long stale = 0;
        for (IndexRun part : parts) {
            times = times.with(part.times());
            if (part.hasEntries() && !part.needsRebuild()) {
                inputs.add(files.entries(part), part.end(), /* isRun= */ true);
                stale += part.stale();
                continue;
            }
            for (int number = part.first(); number < part.end(); number++) {
                SealedFile file = sealed.get(number);
                inputs.add(isTimed ? file.hashes() : file.otherHashes(), number, /* isRun= */ false);
            }
        }
        inputs.start();
        int end = parts.get(parts.size() - 1).end();
        BlockedFilter filter = new BlockedFilter(inputs.left());
        return new RunWriter(
                files,
                new IndexRun(IndexRun.IN_MEMORY, parts.get(0).first(), end, times, inputs.left(), stale, true, filter),
                inputs);
    }
}

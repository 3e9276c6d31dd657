package io.windlass.kernel.retention;

import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.query.NeededEvents;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The estimated needed bytes in the kept files and sealed segments of a log, and the work that
 * pays.
 */
final class SpaceSurvey {
    /** A rewrite must gain this fraction of a segment at least. */
    private static final int GAIN_FRACTION = 64;

    /** The dead share of a file that is rewritten while its events keep expiring. */
    private static final double DEAD_CHANGING = 0.5;

    /** The same for a file at rest, and for one on a disk that is nearly full. */
    private static final double DEAD_RESTING = 0.25;

    private static final double DEAD_SHORT = 0.05;

    private final List<KeptFiles.Entry> files;
    private final long[] needed;
    private final long segmentBytes;
    private Map<Long, Long> earlier = Map.of();
    private boolean isDiskShort;

    /** Surveys {@code files}, which are in the order of their events. */
    SpaceSurvey(List<KeptFiles.Entry> files, NeededEvents<?> events, long segmentBytes) {
        this.files = files;
        this.needed = new long[files.size()];
        this.segmentBytes = segmentBytes;
        long[] ends = files.stream().mapToLong(KeptFiles.Entry::end).toArray();
        events.forEachRange(range -> {
            int found = Arrays.binarySearch(ends, range.first());
            for (int i = found < 0 ? -found - 1 : found + 1;
                    i < ends.length && files.get(i).first() <= range.last();
                    i++) {
                // The extra byte tells a file that is touched from one that is not.
                needed[i] += range.within(files.get(i).first(), ends[i] - 1).bytes() + 1;
            }
        });
    }

    /** Sets the circumstances: the {@link #estimates} of a while ago, and the state of the disk. */
    void compareWith(Map<Long, Long> estimates, boolean isShort) {
        earlier = estimates;
        isDiskShort = isShort;
    }

    /** The needed bytes by the name of the file. */
    Map<Long, Long> estimates() {
        Map<Long, Long> estimates = new HashMap<>();
        for (int i = 0; i < needed.length; i++) {
            estimates.put(files.get(i).name(), needed[i]);
        }
        return estimates;
    }

    /** The needed bytes of the files {@code [from, to)}; 0 only if they have no needed event. */
    long needed(int from, int to) {
        return Arrays.stream(needed, from, to).sum();
    }

    boolean isDead(int file) {
        return needed[file] == 0;
    }

    /** The bytes that deleting or rewriting a file gives back; 0 if that does not pay. */
    long gain(int file) {
        KeptFiles.Entry entry = files.get(file);
        if (isDead(file)) {
            return entry.bytes();
        }
        double dead = 1 - (double) needed[file] / entry.neededBytes();
        boolean rests = earlier.getOrDefault(entry.name(), 0L) == needed[file];
        double least = rests ? (isDiskShort ? DEAD_SHORT : DEAD_RESTING) : DEAD_CHANGING;
        long gain = (long) (entry.bytes() * dead);
        return dead >= least && gain >= segmentBytes / GAIN_FRACTION ? gain : 0;
    }

    /** The gain of the files {@code [from, to)}. */
    long gain(int from, int to) {
        return IntStream.range(from, to).mapToLong(this::gain).sum();
    }

    /**
     * The next rewrite among the first {@code count} files: the one with the fewest needed bytes,
     * which a full disk has room for first, and its small neighbours. Empty if none pays.
     */
    List<KeptFiles.Entry> rewrite(int count, IntPredicate isAllowed) {
        Optional<Integer> best = IntStream.range(0, count)
                .filter(i -> gain(i) > 0 && isAllowed.test(i))
                .boxed()
                .min(Comparator.comparingLong(i -> needed[i]));
        if (best.isEmpty()) {
            return List.of();
        }
        int from = best.get();
        int to = from + 1;
        while (to < count && isAllowed.test(to) && joins(to, needed(from, to))) {
            to++;
        }
        while (from > 0 && isAllowed.test(from - 1) && joins(from - 1, needed(from, to))) {
            from--;
        }
        return files.subList(from, to);
    }

    /**
     * A file is copied along only with one of about its size, so each event is copied a few times.
     */
    private boolean joins(int file, long bytes) {
        boolean isCheap = gain(file) > 0 || files.get(file).bytes() <= 2 * bytes + segmentBytes / GAIN_FRACTION;
        return isCheap && bytes + needed[file] <= segmentBytes / (isDiskShort ? GAIN_FRACTION : 2);
    }
}

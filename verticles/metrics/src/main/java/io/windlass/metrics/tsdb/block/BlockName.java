package io.windlass.metrics.tsdb.block;

import io.windlass.metrics.tsdb.chunk.SampleList;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file name of a block: its day, seals and resolution.
 *
 * <pre>
 *   20444-3-9.raw      the samples of that day since 1970 from the seals 3 to 9 of the head
 * </pre>
 *
 * <p>A block whose seals another one of its day has as well is what a crash left of a compaction.
 *
 * @param day since 1970, UTC
 * @param first the oldest seal in it
 * @param last the newest seal in it
 */
public record BlockName(long day, long first, long last, Resolution resolution) {
    public static final long DAY_MILLIS = 86_400_000;

    /** Blocks in the order in which their samples came. */
    static final Comparator<BlockName> ORDER =
            Comparator.comparingLong(BlockName::day).thenComparingLong(BlockName::first);

    private static final Pattern FORM = Pattern.compile("(\\d{1,9})-(\\d{1,18})-(\\d{1,18})\\.(.+)");

    public static long dayOf(long millis) {
        return Math.floorDiv(millis, DAY_MILLIS);
    }

    /** Parses a file name; empty if the file is not a block. */
    static Optional<BlockName> of(Path file) {
        Matcher name = FORM.matcher(file.getFileName().toString());
        if (!name.matches()) {
            return Optional.empty();
        }
        return Resolution.of(name.group(4))
                .map(resolution -> new BlockName(
                        Long.parseLong(name.group(1)),
                        Long.parseLong(name.group(2)),
                        Long.parseLong(name.group(3)),
                        resolution));
    }

    /** Whether {@code other} supersedes this block. */
    boolean isWithin(BlockName other) {
        return !equals(other)
                && day == other.day
                && first >= other.first
                && last <= other.last
                && resolution.compareTo(other.resolution) <= 0;
    }

    public boolean touches(long fromMillis, long toMillis) {
        return day * DAY_MILLIS <= toMillis && (day + 1) * DAY_MILLIS > fromMillis;
    }

    /** Whether the block is raw, and one of the sorted samples lies in its day. */
    public boolean mayHaveRaw(SampleList samples) {
        return resolution == Resolution.RAW
                && samples.countBefore((day + 1) * DAY_MILLIS) > samples.countBefore(day * DAY_MILLIS);
    }

    @Override
    public String toString() {
        return day + "-" + first + "-" + last + "." + resolution.ending();
    }
}

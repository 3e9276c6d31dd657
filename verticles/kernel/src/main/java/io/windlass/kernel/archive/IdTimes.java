package io.windlass.kernel.archive;

import java.util.Arrays;

/**
 * The time range of most ids in a file: UUIDs of version 7 and ULIDs begin with 48 bits of
 * milliseconds since 1970. A new id has a later time, so no timed filter has to be probed for it.
 *
 * <p>An id's timestamp is only a hint where to look. A file also holds ids outside its range, and
 * these are in the filters that are always probed.
 *
 * @param first the lowest time, at least 1; greater than {@code last} if the range is empty
 * @param last the highest time
 */
record IdTimes(long first, long last) {
    /** The ids do not carry times, or too few of them do. */
    static final IdTimes NONE = new IdTimes(1, 0);

    /** The range that contains every time. */
    static final IdTimes ALL = new IdTimes(Long.MIN_VALUE, Long.MAX_VALUE);

    private static final int SAMPLE = 1_024;
    private static final long DAY = 24 * 60 * 60 * 1_000L;

    /** If a quarter of the ids fall within this span, they are not random. */
    private static final long YEAR = 366 * DAY;

    /** One in this many samples is trimmed at each end, to ignore wrong clocks. */
    private static final int TRIMMED = 16;

    /**
     * Estimates the range around the densest cluster of times in {@code rows}, ignoring outliers.
     */
    static IdTimes of(RowsToSeal rows) {
        int count = rows.holding().count();
        long[] times = new long[Math.min(SAMPLE, count)];
        for (int i = 0; i < times.length; i++) {
            times[i] = rows.time((int) ((long) count * i / times.length));
        }
        Arrays.sort(times);
        int quarter = (times.length - 1) / 4;
        int densest = 0;
        for (int i = 1; i + quarter < times.length; i++) {
            if (times[i + quarter] - times[i] < times[densest + quarter] - times[densest]) {
                densest = i;
            }
        }
        boolean isTime = times[densest] > 0 && times[densest + quarter] - times[densest] < YEAR;
        return isTime ? around(times, times[densest]) : NONE;
    }

    private static IdTimes around(long[] times, long dense) {
        long[] near = Arrays.stream(times)
                .filter(time -> Math.abs(time - dense) < DAY)
                .toArray();
        int trimmed = near.length / TRIMMED;
        long first = near[trimmed];
        long last = near[near.length - 1 - trimmed];
        long margin = (last - first) / 4;
        return new IdTimes(Math.max(1, first - margin), last + margin);
    }

    boolean isNone() {
        return last < first;
    }

    boolean has(long time) {
        return time >= first && time <= last;
    }

    /** The smallest range that contains both ranges. */
    IdTimes with(IdTimes other) {
        if (isNone() || other.isNone()) {
            return isNone() ? other : this;
        }
        return new IdTimes(Math.min(first, other.first), Math.max(last, other.last));
    }
}

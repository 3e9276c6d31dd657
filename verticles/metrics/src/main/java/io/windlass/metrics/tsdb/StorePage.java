package io.windlass.metrics.tsdb;

import java.util.Optional;

/**
 * Samples of one day on their way to a node that catches up.
 *
 * <pre>
 *   page        retention | if flagged: count u32, {@link Tombstone}s | day i64 | resolution as text | entries
 *   retention   flags u8 | if one was chosen: raw days u32 | minute days u32 | hour days u32
 *   entry       length u32 | {@link SeriesKey} | length u32 | {@link Chunk}s
 * </pre>
 *
 * @param next the cursor of the following page; empty after the last
 */
public record StorePage(byte[] bytes, Optional<Cursor> next) {
    /** The flag of a store whose retention was chosen. */
    static final int CHOSEN = 1;

    /** The flag of a store whose default is {@link Retention#RELEASED}. */
    static final int RELEASED = 2;

    /** The flag of a page with tombstones. */
    static final int TOMBSTONES = 4;

    /** Always set: without it, a node of 0.5.0 lets no value of the page win {@link Conflicts}. */
    static final int FIRST_VALUES = 8;

    /**
     * The start of a page. Days come newest first, since alerts and dashboards need those.
     *
     * @param day since 1970; the page has the newest changed day up to this one
     * @param series the id of the last series that is complete for that day
     * @param offsetMillis the time of day at which the next series continues
     */
    public record Cursor(long day, int series, int offsetMillis) {
        public static final Cursor FIRST = new Cursor(Long.MAX_VALUE, 0, 0);
    }
}

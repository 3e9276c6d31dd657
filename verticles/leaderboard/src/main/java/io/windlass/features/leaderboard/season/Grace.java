package io.windlass.features.leaderboard.season;

import io.windlass.kernel.record.RecordTable;

/** A season that has ended and still takes late scores. Its winners, its file and its archive wait for this row. */
public record Grace(long season, long leaderboard, long untilNanos) {
    public static final RecordTable<Long, Grace> ROWS = RecordTable.of("leaderboard-graces", Long.class, Grace.class);
}

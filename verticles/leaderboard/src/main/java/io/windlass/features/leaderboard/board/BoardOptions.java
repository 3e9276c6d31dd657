package io.windlass.features.leaderboard.board;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;

/**
 * The settings that format 5 has added.
 *
 * @param decimals those of the scores, which never change
 * @param graceSeconds the time for which a season takes late scores after its end
 */
public record BoardOptions(int decimals, int graceSeconds) {
    public static final int FORMAT = 5;
    public static final int GRACE_SECONDS_MAX = 7 * 86_400;
    public static final BoardOptions NONE = new BoardOptions(0, 0);
    public static final RecordTable<Long, OptionsRow> ROWS =
            RecordTable.of("leaderboard-options", Long.class, OptionsRow.class);

    /** Only a leaderboard that has ever had options has a row. */
    public record OptionsRow(long leaderboard, BoardOptions options) {}

    public static BoardOptions of(Records<Long, OptionsRow> rows, long leaderboard) {
        return rows.count() == 0
                ? NONE
                : rows.find(leaderboard).map(OptionsRow::options).orElse(NONE);
    }
}

package io.windlass.features.leaderboard.board;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.UserSettings;
import java.util.Optional;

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

    /** Only a leaderboard that has ever had options or marks has a row. */
    public record OptionsRow(
            long leaderboard,
            BoardOptions options,
            @Since(UserSettings.FORMAT) Optional<BoardMarks> marks) {}

    public static BoardOptions of(Records<Long, OptionsRow> rows, long leaderboard) {
        return rows.count() == 0
                ? NONE
                : rows.find(leaderboard).map(OptionsRow::options).orElse(NONE);
    }

    /** The marks of a leaderboard, if it has ever had any. */
    public static Optional<BoardMarks> marks(Records<Long, OptionsRow> rows, Leaderboard board) {
        return rows.count() == 0 ? Optional.empty() : rows.find(board.number()).flatMap(OptionsRow::marks);
    }

    /** Called by events only. */
    public void store(Records<Long, OptionsRow> rows, Leaderboard board) {
        rows.put(new OptionsRow(board.number(), this, marks(rows, board)));
    }
}

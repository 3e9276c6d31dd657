package io.windlass.features.leaderboard.score;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.table.Rows;
import java.util.function.Consumer;

/**
 * Finds the committed rows of an externally ranked season, which have no index, in bounded steps.
 * It goes from the last row to the first, so a row that moves may be met twice but is never missed.
 */
public final class OutsideScan {
    private static final int ROWS_PER_STEP = 100_000;

    private final Rows<Score> scores;
    private long season;
    private int next = -1;

    public OutsideScan(Rows<Score> scores) {
        this.scores = scores;
    }

    /** Whether the next step goes on with this season, and does not begin it. */
    public boolean isIn(long number) {
        return season == number && next >= 0;
    }

    /** Passes up to {@code limit} members to {@code reader}; true if it has met the first row. */
    public boolean step(long number, int limit, Consumer<Id128> reader) {
        next = (int) Math.min(isIn(number) ? next : Integer.MAX_VALUE, scores.count() - 1);
        season = number;
        int last = Math.max(0, next - ROWS_PER_STEP);
        for (int found = 0; next >= last && found < limit; next--) {
            if (Score.season(scores.wordAt(next, Score.OWNERS)) == number
                    && Score.isRankedOutside(scores.wordAt(next, Score.REACHED_AT))) {
                reader.accept(new Id128(scores.wordAt(next, 0), scores.wordAt(next, 1)));
                found++;
            }
        }
        return next < 0;
    }
}

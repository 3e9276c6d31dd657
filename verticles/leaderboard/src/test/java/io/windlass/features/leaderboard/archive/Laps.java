package io.windlass.features.leaderboard.archive;

import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.table.TableSource;

/** Puts a partition where it is after millions of keys. */
public final class Laps {
    private Laps() {}

    /** Uses up the numbers of this lap, except {@code seasonsLeft} of seasons. */
    public static void skipToEnd(TableSource tables, int seasonsLeft) {
        skip(tables, Integer.MAX_VALUE, 0);
        skip(tables, Score.SEASONS_MAX, seasonsLeft);
    }

    private static void skip(TableSource tables, long highest, int left) {
        var counts = Numbering.ROWS.in(tables);
        long laps = counts.find(highest).orElseThrow().count() / highest + 1;
        counts.put(new Numbering.NumbersPassed(highest, laps * highest - left));
    }
}

package io.windlass.features.leaderboard.season;

import io.windlass.kernel.table.RowType;

/**
 * The row of a season that is over: 0 season, 1 leaderboard, 2 changed at.
 *
 * @param season its number
 * @param leaderboard the number of its leaderboard
 * @param changedAt the event that ended it, or the newest one that revoked scores in it
 */
public record ClosedSeason(long season, long leaderboard, long changedAt) {
    public static final RowType<ClosedSeason> ROWS = new Layout();

    private static final class Layout implements RowType<ClosedSeason> {
        @Override
        public String name() {
            return "leaderboard-closed-seasons";
        }

        @Override
        public int keyWords() {
            return 1;
        }

        @Override
        public int words() {
            return 3;
        }

        @Override
        public void write(ClosedSeason row, long[] words, int at) {
            words[at] = row.season;
            words[at + 1] = row.leaderboard;
            words[at + 2] = row.changedAt;
        }

        @Override
        public ClosedSeason read(long[] words, int at) {
            return new ClosedSeason(words[at], words[at + 1], words[at + 2]);
        }
    }
}

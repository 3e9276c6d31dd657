package io.windlass.features.leaderboard.board;

import io.windlass.kernel.table.RowType;

/**
 * The row of an opening or another change of a spread leaderboard: 0 number, 1 leaderboard.
 *
 * @param number its number among these changes, from 1; the same in every partition
 * @param leaderboard its number in this partition
 */
public record Spread(long number, long leaderboard) {
    public static final RowType<Spread> ROWS = new Layout();

    private static final class Layout implements RowType<Spread> {
        @Override
        public int keyWords() {
            return 1;
        }

        @Override
        public String name() {
            return "leaderboards-spread";
        }

        @Override
        public int words() {
            return 2;
        }

        @Override
        public void write(Spread row, long[] words, int at) {
            words[at] = row.number;
            words[at + 1] = row.leaderboard;
        }

        @Override
        public Spread read(long[] words, int at) {
            return new Spread(words[at], words[at + 1]);
        }
    }
}

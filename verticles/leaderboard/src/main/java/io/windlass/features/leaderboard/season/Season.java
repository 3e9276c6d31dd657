package io.windlass.features.leaderboard.season;

import io.windlass.kernel.table.RowType;

/**
 * The row of a season. A leaderboard that never resets has exactly one season.
 *
 * <pre>
 *   0 number   1 ordinal 32 | number of the one before 32   2 began at nanos   3 ended at nanos
 * </pre>
 *
 * @param number its number within the partition, from 1; score rows refer to it
 * @param ordinal its number within the leaderboard, from 1
 * @param before the number of the season before it, 0 for the first
 * @param beganAtNanos when it began
 * @param endedAtNanos when it ended, 0 if it has not
 */
public record Season(long number, int ordinal, int before, long beganAtNanos, long endedAtNanos) {
    public static final RowType<Season> ROWS = new Layout();

    private static final class Layout implements RowType<Season> {
        @Override
        public int keyWords() {
            return 1;
        }

        @Override
        public String name() {
            return "leaderboard-seasons";
        }

        @Override
        public int words() {
            return 4;
        }

        @Override
        public void write(Season row, long[] words, int at) {
            words[at] = row.number;
            words[at + 1] = (long) row.ordinal << 32 | row.before;
            words[at + 2] = row.beganAtNanos;
            words[at + 3] = row.endedAtNanos;
        }

        @Override
        public Season read(long[] words, int at) {
            long pair = words[at + 1];
            return new Season(words[at], (int) (pair >>> 32), (int) pair, words[at + 2], words[at + 3]);
        }
    }
}

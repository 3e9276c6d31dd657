package io.windlass.features.wallet.runs;

import io.windlass.kernel.table.RowType;

/**
 * A TC/C transfer whose source has moved its money and waits for the confirm.
 *
 * @param begun the sequence of its first event
 * @param tried the destination's try
 * @param decided the source's decision
 */
public record Decision(long begun, Mark tried, Mark decided) {
    public static final RowType<Decision> ROWS = new Layout();

    private static final class Layout implements RowType<Decision> {
        @Override
        public String name() {
            return "decided-transfers";
        }

        @Override
        public int keyWords() {
            return 1;
        }

        @Override
        public int words() {
            return 7;
        }

        @Override
        public void write(Decision row, long[] words, int at) {
            words[at] = row.begun;
            write(row.tried, words, at + 1);
            write(row.decided, words, at + 4);
        }

        private static void write(Mark mark, long[] words, int at) {
            words[at] = mark.sequence();
            words[at + 1] = mark.timeNanos();
            words[at + 2] = mark.balance();
        }

        @Override
        public Decision read(long[] words, int at) {
            return new Decision(words[at], mark(words, at + 1), mark(words, at + 4));
        }

        private static Mark mark(long[] words, int at) {
            return new Mark(words[at], words[at + 1], words[at + 2]);
        }
    }
}

package io.windlass.kernel.channel;

import io.windlass.kernel.table.RowType;

/**
 * The progress of the runs to and from another partition.
 *
 * @param partition its number
 * @param sent the sequence of the newest event here that has a step for it
 * @param received the sequence, in its log, of the newest step that was taken here
 * @param open the number of commands that have begun here and wait for it
 */
record RunPeer(int partition, long sent, long received, long open) {
    static final int SENT = 1;
    static final int RECEIVED = 2;
    static final int OPEN = 3;
    static final int WORDS = 4;

    record Layout(String name) implements RowType<RunPeer> {
        @Override
        public int keyWords() {
            return 1;
        }

        @Override
        public int words() {
            return WORDS;
        }

        @Override
        public void write(RunPeer row, long[] words, int at) {
            words[at] = row.partition;
            words[at + SENT] = row.sent;
            words[at + RECEIVED] = row.received;
            words[at + OPEN] = row.open;
        }

        @Override
        public RunPeer read(long[] words, int at) {
            return new RunPeer((int) words[at], words[at + SENT], words[at + RECEIVED], words[at + OPEN]);
        }
    }
}

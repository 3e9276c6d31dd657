package io.windlass.kernel.channel;

import io.windlass.kernel.table.RowType;

/**
 * The progress of the outgoing and incoming channels to one peer.
 *
 * @param address the peer's address
 * @param sent the number of the newest message to it
 * @param confirmed the number of the newest message it has acknowledged
 * @param received the number of the newest message from it
 */
record ChannelPeer(int address, long sent, long confirmed, long received) {
    static final int SENT = 1;
    static final int CONFIRMED = 2;
    static final int RECEIVED = 3;
    private static final int WORDS = 4;

    record Layout(String name) implements RowType<ChannelPeer> {
        @Override
        public int keyWords() {
            return 1;
        }

        @Override
        public int words() {
            return WORDS;
        }

        @Override
        public void write(ChannelPeer row, long[] words, int at) {
            words[at] = row.address;
            words[at + SENT] = row.sent;
            words[at + CONFIRMED] = row.confirmed;
            words[at + RECEIVED] = row.received;
        }

        @Override
        public ChannelPeer read(long[] words, int at) {
            return new ChannelPeer((int) words[at], words[at + SENT], words[at + CONFIRMED], words[at + RECEIVED]);
        }
    }
}

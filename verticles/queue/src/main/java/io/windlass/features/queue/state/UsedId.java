package io.windlass.features.queue.state;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.queue.batch.Batch;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;

/**
 * A {@code message_id} of a message that does not wait for its time. Old rows leave memory for files.
 *
 * @param generation see {@link IdWindow#scope}
 * @param sequence of the event that added the row
 * @param offset {@link SentId#DELAYED} for a delayed message that was purged
 * @param content a checksum of its key, value and headers; 0 before format 4
 */
public record UsedId(
        long generation, Id128 message, long sequence, long sentAtNanos, int partition, long offset, int content) {
    static final RowType<UsedId> ROWS = new Layout();

    private static final int SEQUENCE = 3;

    /** The partition takes the bits above the offset. */
    private static final int OFFSET_BITS = 54;

    private static final long OFFSETS = (1L << OFFSET_BITS) - 1;

    /** A row cannot grow, so the checksum takes the last second of the time, and the inverted word shows that. */
    private static final int CONTENT = (1 << 30) - 1;

    /** The checksum of the one message of a batch, without its timestamp. */
    public static int contentOf(Batch batch) {
        return Math.max(
                1,
                Hashes.crc32c(
                                batch.bytes().array(),
                                batch.bytes().arrayOffset() + Batch.HEAD,
                                batch.size() - Batch.HEAD)
                        & CONTENT);
    }

    static Key key(long generation, Id128 message) {
        return new Key(generation, message.high(), message.low(), 0);
    }

    private record Layout() implements RowType<UsedId> {
        @Override
        public String name() {
            return "used-message-ids";
        }

        @Override
        public int keyWords() {
            return 3;
        }

        @Override
        public boolean isAppendOnly() {
            return true;
        }

        /**
         * A retry has up to a thousand ids, and all decisions wait while they are read from files.
         */
        @Override
        public boolean isHot() {
            return true;
        }

        @Override
        public int sequenceWord() {
            return SEQUENCE;
        }

        @Override
        public int words() {
            return 6;
        }

        @Override
        public void write(UsedId row, long[] words, int at) {
            words[at] = row.generation;
            words[at + 1] = row.message.high();
            words[at + 2] = row.message.low();
            words[at + SEQUENCE] = row.sequence;
            words[at + 4] = row.content == 0 ? row.sentAtNanos : ~((row.sentAtNanos & ~CONTENT) | row.content);
            words[at + 5] = (long) row.partition << OFFSET_BITS | (row.offset & OFFSETS);
        }

        @Override
        public UsedId read(long[] words, int at) {
            long time = words[at + 4];
            long offset = words[at + 5] & OFFSETS;
            return new UsedId(
                    words[at],
                    new Id128(words[at + 1], words[at + 2]),
                    words[at + SEQUENCE],
                    time < 0 ? ~time | CONTENT : time,
                    (int) (words[at + 5] >>> OFFSET_BITS),
                    offset == OFFSETS ? SentId.DELAYED : offset,
                    time < 0 ? (int) (~time & CONTENT) : 0);
        }
    }
}

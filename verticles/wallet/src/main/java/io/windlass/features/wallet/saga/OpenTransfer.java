package io.windlass.features.wallet.saga;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;

/**
 * A transfer to another partition that has begun and not ended. Stored in the source's partition.
 *
 * @param source the name hash of the source account
 * @param id of the transfer, 128 bits
 * @param sequence the sequence of its first event
 * @param timeNanos the time of that event
 * @param partition the destination's partition
 * @param reference of its canonical form in the byte store; or the negated position of its entry in {@link OpenRuns}
 */
public record OpenTransfer(Id128 source, Id128 id, long sequence, long timeNanos, int partition, long reference) {
    public static final RowType<OpenTransfer> ROWS = new Layout();
    static final int SEQUENCE = 4;

    Key key() {
        return Key.of(source, id);
    }

    private static final class Layout implements RowType<OpenTransfer> {
        @Override
        public String name() {
            return "open-transfers";
        }

        @Override
        public long metered(TableSource committed) {
            return committed.rows(this).count() + OpenRuns.count(committed.rows(OpenRuns.RUNS));
        }

        @Override
        public int keyWords() {
            return 4;
        }

        @Override
        public int words() {
            return 8;
        }

        @Override
        public void write(OpenTransfer row, long[] words, int at) {
            words[at] = row.source.high();
            words[at + 1] = row.source.low();
            words[at + 2] = row.id.high();
            words[at + 3] = row.id.low();
            words[at + SEQUENCE] = row.sequence;
            words[at + 5] = row.timeNanos;
            words[at + 6] = row.partition;
            words[at + 7] = row.reference;
        }

        @Override
        public OpenTransfer read(long[] words, int at) {
            return new OpenTransfer(
                    new Id128(words[at], words[at + 1]),
                    new Id128(words[at + 2], words[at + 3]),
                    words[at + SEQUENCE],
                    words[at + 5],
                    (int) words[at + 6],
                    words[at + 7]);
        }
    }
}

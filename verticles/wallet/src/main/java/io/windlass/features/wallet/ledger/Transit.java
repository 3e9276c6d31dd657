package io.windlass.features.wallet.ledger;

import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.math.BigInteger;

/**
 * This partition's clearing account with another partition: the total sent there minus the total
 * received. It keeps each partition's books balanced after every event, although a cross-partition
 * transfer takes several events.
 *
 * <p>Its balance has 128 bits, since it may sum up what no single account could hold.
 *
 * @param partition the other one
 * @param tenant the owning tenant
 * @param currency number of the currency
 * @param high the upper half of the balance, minor units
 * @param low the lower half
 */
public record Transit(int partition, int tenant, int currency, long high, long low) {
    public static final RowType<Transit> ROWS = new Layout();
    static final int HIGH = 2;
    static final int LOW = 3;

    static Transit empty(int partition, int tenant, int currency) {
        return new Transit(partition, tenant, currency, 0, 0);
    }

    /** The partition whose {@link TransitChecksums} this row belongs to; 0 for a clearing account. */
    public int checksumOf() {
        return Math.max(0, partition - TransitChecksums.OFFSET);
    }

    Key key() {
        return new Key(partition, subject(tenant, currency), 0, 0);
    }

    static long subject(int tenant, int currency) {
        return Integer.toUnsignedLong(tenant) << 32 | currency;
    }

    Transit plus(long amount) {
        long sum = low + amount;
        long carry = Long.compareUnsigned(sum, low) < 0 ? 1 : 0;
        return new Transit(partition, tenant, currency, high + (amount >> 63) + carry, sum);
    }

    public BigInteger balance() {
        BigInteger lower = BigInteger.valueOf(low);
        BigInteger upper = BigInteger.valueOf(low < 0 ? high + 1 : high);
        return upper.shiftLeft(Long.SIZE).add(lower);
    }

    private static final class Layout implements RowType<Transit> {
        @Override
        public String name() {
            return "transit-accounts";
        }

        @Override
        public int keyWords() {
            return 2;
        }

        @Override
        public int words() {
            return 4;
        }

        @Override
        public void write(Transit row, long[] words, int at) {
            words[at] = row.partition;
            words[at + 1] = subject(row.tenant, row.currency);
            words[at + HIGH] = row.high;
            words[at + LOW] = row.low;
        }

        @Override
        public Transit read(long[] words, int at) {
            long subject = words[at + 1];
            return new Transit(
                    (int) words[at], (int) (subject >>> 32), (int) subject, words[at + HIGH], words[at + LOW]);
        }
    }

    /** Adds to rows. The steps of a run book on one row, so it keeps the last key. */
    static final class Bookings {
        private final Rows<Transit> rows;
        private final Checkpoints checkpoints;
        private Key key = Key.of(0);

        Bookings(TableSource source, Checkpoints checkpoints) {
            this.rows = source.rows(ROWS);
            this.checkpoints = checkpoints;
        }

        void add(int partition, int tenant, int currency, long amount, long sequence) {
            if (key.first() != partition || key.second() != subject(tenant, currency)) {
                key = empty(partition, tenant, currency).key();
            }
            long high = rows.word(key, HIGH, 0);
            long low = rows.word(key, LOW, 0);
            checkpoints.keepTransit(key, high, low, sequence);
            rows.put(new Transit(partition, tenant, currency, high, low).plus(amount));
        }
    }
}

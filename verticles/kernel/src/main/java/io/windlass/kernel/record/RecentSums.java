package io.windlass.kernel.record;

import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.WordRows;
import java.math.BigInteger;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The count and the sum of the amounts of each tenant and unit, for each quarter of an hour of the last two days. Every
 * time zone has its midnight at such a quarter. The first amount of a quarter removes the expired ones.
 *
 * <pre>
 *   0 tenant 32 | unit 16 | place in the ring, from 1   1 quarter since 1970   2 count   3-4 sum, high and low
 *   0 zero                                              1 the beginning
 * </pre>
 */
public final class RecentSums {
    private static final long QUARTER_NANOS = 900_000_000_000L;
    private static final int QUARTERS = 192;
    private static final Key BEGINNING = Key.of(0);
    private static final int QUARTER = 1;
    private static final int COUNT = 2;
    private static final int HIGH = 3;
    private static final int LOW = 4;

    private final Rows<long[]> rows;

    /** The amounts of one unit in a quarter of an hour. */
    public record Quarter(long startNanos, int unit, long count, BigInteger sum) {}

    public RecentSums(Rows<long[]> rows) {
        this.rows = rows;
    }

    public static RowType<long[]> table(String name) {
        return new WordRows(name, 1, LOW + 1, 0);
    }

    /** Whether the sums from a time on are made of whole quarters that are still kept. */
    public static boolean covers(long fromNanos, long nowNanos) {
        return fromNanos % QUARTER_NANOS == 0 && fromNanos / QUARTER_NANOS > nowNanos / QUARTER_NANOS - QUARTERS;
    }

    /** Starts counting. {@code mark} is a sequence or a time that tells the owner what the sums lack. */
    public void begin(long mark) {
        rows.put(new long[] {0, mark, 0, 0, 0});
    }

    public boolean hasBegun() {
        return rows.count() > 0;
    }

    /** The mark of the beginning; the highest number before it. */
    public long since() {
        return rows.word(BEGINNING, QUARTER, Long.MAX_VALUE);
    }

    /** Adds {@code count} amounts, or takes them back if count and sum are negative. Needs a beginning to count. */
    public void add(int tenant, int unit, long timeNanos, int count, long sum) {
        if (!hasBegun()) {
            return;
        }
        long quarter = timeNanos / QUARTER_NANOS;
        long ring = (long) tenant << Integer.SIZE | (long) unit << Short.SIZE;
        long key = ring | (quarter % QUARTERS + 1);
        long[] row = rows.find(Key.of(key))
                .filter(kept -> kept[QUARTER] >= quarter)
                .orElseGet(() -> new long[] {key, quarter, 0, 0, 0});
        if (row[QUARTER] == quarter) {
            if (row[COUNT] == 0) {
                removeUntil(ring, quarter - QUARTERS);
            }
            long low = row[LOW] + sum;
            int carry = (sum < 0 ? -1 : 0) + (Long.compareUnsigned(low, sum) < 0 ? 1 : 0);
            rows.put(new long[] {key, quarter, row[COUNT] + count, row[HIGH] + carry, low});
        }
    }

    private void removeUntil(long ring, long lastQuarter) {
        for (int place = 1; place <= QUARTERS; place++) {
            Key key = Key.of(ring | place);
            if (rows.word(key, QUARTER, Long.MAX_VALUE) <= lastQuarter) {
                rows.remove(key);
            }
        }
    }

    /** A tenant's committed quarters from a time on, in no order. */
    public List<Quarter> from(int tenant, long fromNanos) {
        return IntStream.range(0, (int) rows.count())
                .filter(row -> tenantAt(row) == tenant && rows.wordAt(row, COUNT) > 0)
                .mapToObj(this::quarterAt)
                .filter(quarter -> quarter.startNanos >= fromNanos)
                .toList();
    }

    /** Removes the committed sums of the tenants that {@code isKept} refuses, in a split. */
    public void retain(IntPredicate isKept) {
        for (int row = (int) rows.count() - 1; row >= 0; row--) {
            Key key = Key.of(rows.wordAt(row, 0));
            if (!key.equals(BEGINNING) && !isKept.test(tenantAt(row))) {
                rows.remove(key);
            }
        }
    }

    private int tenantAt(int row) {
        return (int) (rows.wordAt(row, 0) >>> Integer.SIZE);
    }

    private Quarter quarterAt(int row) {
        BigInteger high = BigInteger.valueOf(rows.wordAt(row, HIGH)).shiftLeft(Long.SIZE);
        return new Quarter(
                rows.wordAt(row, QUARTER) * QUARTER_NANOS,
                (int) rows.wordAt(row, 0) >>> Short.SIZE,
                rows.wordAt(row, COUNT),
                high.add(new BigInteger(Long.toUnsignedString(rows.wordAt(row, LOW)))));
    }
}

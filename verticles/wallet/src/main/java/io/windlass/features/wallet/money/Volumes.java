package io.windlass.features.wallet.money;

import io.windlass.kernel.record.RecentSums;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;

/**
 * Adds up the succeeded transfers of a partition, from the event {@code VolumesBegun} on. Each event that
 * stands for a {@code transfer.succeeded} counts it here.
 */
public final class Volumes {
    public static final RowType<long[]> ROWS = RecentSums.table("transfer-volumes");

    public final RecentSums sums;

    /** The staged transfers, which have one tenant and one currency. */
    private int stagedCount;

    private int stagedTenant;
    private int stagedCurrency;
    private long stagedSum;

    public Volumes(TableSource source) {
        this.sums = new RecentSums(source.rows(ROWS));
    }

    public void count(int tenant, int currency, long amount, Moment moment) {
        sums.add(tenant, currency, moment.timeNanos(), 1, amount);
    }

    /** Counts a transfer of a batch, which writes its row once. {@link #flush} must precede any other event. */
    public void stage(int tenant, int currency, long amount, long timeNanos) {
        if (tenant != stagedTenant || currency != stagedCurrency || amount > Long.MAX_VALUE - stagedSum) {
            flush(timeNanos);
            stagedTenant = tenant;
            stagedCurrency = currency;
        }
        stagedCount++;
        stagedSum += amount;
    }

    public void flush(long timeNanos) {
        if (stagedCount > 0) {
            sums.add(stagedTenant, stagedCurrency, timeNanos, stagedCount, stagedSum);
            stagedCount = 0;
            stagedSum = 0;
        }
    }
}

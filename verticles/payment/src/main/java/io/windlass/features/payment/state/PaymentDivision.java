package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;

/**
 * The rules of a split: all rows of a tenant go to its home. Those in the archive stay in both children, where no
 * request of another tenant finds them.
 */
public final class PaymentDivision {
    private PaymentDivision() {}

    /** The rules of all tables. */
    public static Division<Payments> rules() {
        return Payments.CHANNELS
                .divide(new Division<Payments>())
                .drained(Ledger.QuietOrder.ROWS)
                .copied(Payments.ARCHIVE.all().toArray(RowType<?>[]::new))
                .copied(Serials.ROWS)
                .kept(
                        BalanceEntry.Booked.ROWS,
                        (state, row, fork) -> row.id().feed().equals(StripeFeed.Id.ANY)
                                || fork.owns(Ledger.home(row.id().feed().tenant())))
                .by((state, fork) -> state.volumes.retain(tenant -> fork.owns(Ledger.home(tenant))), PaymentSums.ROWS)
                .byTenant(Payments.TABLES, Ledger::home)
                .kept(Ledger.Explained.ROWS, (state, row, fork) -> state.postings.contains(row.id()));
    }
}

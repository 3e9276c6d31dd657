package io.windlass.features.payment.api;

import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.StuckRows;
import io.windlass.kernel.rule.Deadlines;
import java.util.Map;

/** The counts of the rows that need an operator, over all tenants of a partition. */
public final class PaymentTotals {

    private static final long RECOUNT_NANOS = 60_000_000_000L;

    private PaymentTotals() {}

    /** The counts by the kinds of {@link ListStuck}, and those of the open {@code entries} and {@code disputes}. */
    public static Map<String, Long> of(Payments committed, Deadlines deadlines) {
        StuckRows rows = committed.stuck;
        if (committed.sellers.count() > 0) {
            // A transfer that makes a debtor changes no row of payments.
            deadlines.isDue(deadlines.nowNanos() + RECOUNT_NANOS);
        }
        return Map.of(
                "payments",
                rows.payments.count()
                        + rows.sessions
                                .all()
                                .flatMap(one -> ListStuck.unlessDebit(committed, one).stream())
                                .count(),
                "refunds",
                rows.refunding
                        .all()
                        .filter(one -> ListStuck.isStuck(committed, one, deadlines))
                        .count(),
                "payouts",
                rows.overduePayouts.at(deadlines.delayedBy(ListStuck.OVERDUE_NANOS)),
                "transfers",
                rows.postings.count(),
                "debts",
                rows.debts.count(),
                "schedules",
                rows.schedules.count(),
                "sellers",
                rows.debtors.of(any -> true).count(),
                "entries",
                committed.entries.openCount(),
                "reconciliations",
                committed.reconciliations.unreconciledDays(deadlines),
                "disputes",
                rows.disputes.count());
    }
}

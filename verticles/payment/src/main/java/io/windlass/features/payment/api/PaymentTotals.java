package io.windlass.features.payment.api;

import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.StuckRows;
import io.windlass.kernel.rule.Deadlines;
import java.util.Map;
import java.util.stream.Stream;

/** The counts of the rows that need an operator, over all tenants of a partition. */
public final class PaymentTotals {
    /** Bounds the work on the partition's loop. */
    private static final int COUNT_MAX = 1_000;

    private PaymentTotals() {}

    /** The counts by the kinds of {@link ListStuck}, and those of the open {@code entries} and {@code disputes}. */
    public static Map<String, Long> of(Payments committed, Deadlines deadlines) {
        StuckRows rows = committed.stuck;
        return Map.of(
                "payments",
                count(rows.payments.all())
                        + count(rows.sessions.all().flatMap(one -> ListStuck.unlessDebit(committed, one).stream())),
                "refunds",
                count(rows.refunds.all()),
                "payouts",
                count(rows.payouts.all().filter(one -> ListStuck.isStuck(committed, one, deadlines))),
                "transfers",
                count(rows.postings.all()),
                "debts",
                count(rows.debts.all()),
                "schedules",
                count(rows.schedules.all()),
                "entries",
                committed.entries.openCount(),
                "disputes",
                count(rows.disputes.all()));
    }

    private static long count(Stream<?> rows) {
        return rows.limit(COUNT_MAX).count();
    }
}

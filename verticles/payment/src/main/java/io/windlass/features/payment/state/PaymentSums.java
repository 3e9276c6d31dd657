package io.windlass.features.payment.state;

import io.windlass.kernel.record.RecentSums;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowType;

/** Keeps {@link Payments#volumes}: the succeeded payments by the time of their creation. */
public class PaymentSums {
    static final RowType<long[]> ROWS = RecentSums.table("payment-volumes");

    public static PaymentSums of(Payments state) {
        return state.rulebook().inForce(PaymentSums.class, new PaymentSums());
    }

    /** The first payment of a partition starts the sums, which have those that are created later. */
    public void opened(Payments state, Moment moment) {
        if (!state.volumes.hasBegun()) {
            state.volumes.begin(moment.timeNanos());
        }
    }

    public void succeeded(Payments state, Payment payment) {
        add(state, payment, 1);
    }

    /** Takes back a payment that has failed after its success. */
    public void failed(Payments state, Payment payment) {
        add(state, payment, -1);
    }

    private static void add(Payments state, Payment payment, int sign) {
        long created = payment.createdAtNanos();
        if (created > state.volumes.since()) {
            state.volumes.add(
                    payment.id().tenant(), payment.money().currency(), created, sign, sign * payment.amount());
        }
    }
}

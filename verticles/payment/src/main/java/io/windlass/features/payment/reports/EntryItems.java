package io.windlass.features.payment.reports;

import io.windlass.features.payment.refunds.Refunds;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.ListedEntry;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderReport;
import java.util.Optional;

/** Finds the items of our book that the entries of Stripe confirm. */
public final class EntryItems {
    private EntryItems() {}

    /** The item for an entry of a payment; empty for the entry of a failure. */
    public static Optional<SettlementItem> of(Payments state, Payment.Id payment, ListedEntry listed) {
        boolean isDebit = listed.entry().gross().units() < 0;
        Optional<String> reference;
        if (listed.isCharge()) {
            reference = Optional.of(payment.paymentId());
        } else if (listed.report().filter(ProviderReport::isDispute).isPresent()) {
            reference = Optional.of((isDebit ? Dispute.WITHDRAWN : Dispute.REINSTATED) + payment.paymentId());
        } else {
            reference = listed.report()
                    .filter(report -> report.isRefund() && isDebit)
                    .flatMap(report -> Refunds.find(state, payment, report))
                    .map(refund -> refund.id().refundId());
        }
        SettlementItem.Kind kind = isDebit ? SettlementItem.Kind.REFUND : SettlementItem.Kind.CHARGE;
        return reference.flatMap(one -> state.ours.find(SettlementItem.Id.of(payment.tenant(), kind, one)));
    }
}

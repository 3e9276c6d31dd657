package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.RefundStanding;
import java.util.Optional;

/**
 * An entry of our book with all that has happened to it, as a settlement file should show it.
 *
 * @param item empty if the book lacks the entry, or has it with another provider
 * @param payment the payment that it is about, if it is one of this provider
 * @param failedAtNanos the time of its failure; 0 if it never happened, empty if it stands
 * @param isPending whether it is a refund that the provider has not confirmed
 */
public record BookEntry(
        Optional<SettlementItem> item, Optional<Payment> payment, Optional<Long> failedAtNanos, boolean isPending) {
    /**
     * Looks an entry up.
     *
     * @param isStripe whether the file is of Stripe, in the tenant's highest mode, or of the
     *     sandbox
     */
    public static BookEntry of(
            Payments state, int tenant, SettlementItem.Kind kind, String reference, boolean isStripe) {
        boolean isRefund = kind == SettlementItem.Kind.REFUND;
        Optional<Refund> refund = isRefund ? state.refunds.find(new Refund.Id(tenant, reference)) : Optional.empty();
        Optional<Payment> named =
                state.payments.find(refund.map(Refund::payment).orElse(new Payment.Id(tenant, reference)));
        String prefix = isRefund ? Dispute.WITHDRAWN : Dispute.REINSTATED;
        Optional<Payment> payment = named.isEmpty() && reference.startsWith(prefix)
                ? state.payments.find(new Payment.Id(tenant, reference.substring(prefix.length())))
                : named;
        Optional<PaymentStanding> standing = payment.map(state.books::standing)
                .filter(one -> one.psp().isStripe() == isStripe
                        && !(isStripe && one.accounts().isApart()));
        if (standing.isEmpty()) {
            return new BookEntry(Optional.empty(), Optional.empty(), Optional.empty(), false);
        }
        Optional<RefundStanding> ofRefund = refund.map(state.books::standing);
        Optional<Long> failed = isRefund
                ? ofRefund.filter(one -> one.status() == RefundStanding.Status.FAILED)
                        .map(RefundStanding::failedAtNanos)
                : standing.map(PaymentStanding::failure)
                        .filter(one -> one.isFailed() && named.isPresent())
                        .map(PaymentStanding.Failure::atNanos);
        return new BookEntry(
                state.ours.find(SettlementItem.Id.of(tenant, kind, reference)),
                payment,
                failed,
                ofRefund.filter(one -> one.status() == RefundStanding.Status.PENDING)
                        .isPresent());
    }

    /** The signed amount that the entry had at {@code nanos}, without corrections. */
    public long signedAt(long nanos) {
        return failedAtNanos.filter(failed -> failed <= nanos).isPresent()
                ? 0
                : item.map(SettlementItem::signed).orElse(0L);
    }

    /** The signed amount that the entry has, without corrections. */
    public long signed() {
        return signedAt(Long.MAX_VALUE);
    }
}

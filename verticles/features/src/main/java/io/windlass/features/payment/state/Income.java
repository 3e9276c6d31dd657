package io.windlass.features.payment.state;

import io.windlass.features.payment.state.Payment.Status;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;

/** Books the charge and the refunds of a payment. Used by events only. */
public record Income(Payments state, Payment payment, Moment moment) {

    /**
     * Books a confirmed charge. The charge of a failed or cancelled payment is refunded, because
     * another payment may cover its orders.
     *
     * @param how the result to record in the attempts
     */
    public void take(String how) {
        book(
                SettlementItem.Kind.CHARGE,
                payment.id().paymentId(),
                payment.amount(),
                payment.checkout().isCharged()
                        ? payment.checkout().chargedAtNanos()
                        : moment.timeNanos());
        if (payment.isOpen()) {
            keep(how);
        } else {
            giveBack();
        }
    }

    private void keep(String how) {
        state.payments.put(
                payment.with(Status.SUCCEEDED, moment.timeNanos(), how, payment.retry().done()));
        Ledger.Entry entry = entry();
        for (Order order : payment.orders()) {
            state.sellers.put(state.seller(payment, order).plus(order.amount(), 0, 0));
            entry.move(provider(), Ledger.PENDING + order.sellerId(), order.amount());
        }
        announce("payment.succeeded");
        state.tell(payment.id(), PaymentOutcome.News.PAID, moment);
    }

    private void giveBack() {
        Payment ended = payment;
        Ledger.Entry entry = entry();
        for (Order order : payment.orders()) {
            String pending = Ledger.PENDING + order.sellerId();
            ended = ended.with(order.refunded(order.amount()));
            entry.move(provider(), pending, order.amount())
                    .move(pending, provider(), order.amount());
        }
        state.payments.put(
                ended.with(
                        payment.status(),
                        moment.timeNanos(),
                        "paid after its end: the buyer gets it back",
                        payment.retry().done()));
        payBack(
                new Refund(
                        freeId("late-" + moment.sequence()),
                        payment.id().paymentId(),
                        "",
                        payment.amount()));
    }

    /**
     * Refunds a part of an order. After delivery the fee is recomputed on the remainder, so the
     * seller and the fee account share the refund.
     */
    public void refund(Order order, Refund refund) {
        Order after = order.refunded(refund.amount());
        long ofFee = order.fee() - after.fee();
        state.payments.put(payment.with(after));
        Seller seller = state.seller(payment, order);
        Ledger.Entry entry = entry();
        if (order.isDelivered()) {
            state.sellers.put(seller.plus(0, ofFee - refund.amount(), 0));
            entry.move(Ledger.PAYABLE + order.sellerId(), provider(), refund.amount() - ofFee)
                    .move(Ledger.FEES + payment.money().code(), provider(), ofFee);
        } else {
            state.sellers.put(seller.plus(-refund.amount(), 0, 0));
            entry.move(Ledger.PENDING + order.sellerId(), provider(), refund.amount());
        }
        payBack(refund);
    }

    /** Returns {@code wanted}, with a suffix if a client has used that refund id. */
    public Refund.Id freeId(String wanted) {
        Refund.Id id = new Refund.Id(payment.id().tenant(), wanted);
        while (state.refunds.contains(id)) {
            id = new Refund.Id(id.tenant(), id.refundId() + "+");
        }
        return id;
    }

    /** Records a refund and requests it from the provider. */
    private void payBack(Refund refund) {
        state.refunds.put(refund);
        SettlementItem settled =
                book(
                        SettlementItem.Kind.REFUND,
                        refund.id().refundId(),
                        refund.amount(),
                        moment.timeNanos());
        if (state.sessions.contains(payment.id())) {
            state.refunding.put(
                    new StripeSession.Refunding(refund.id(), Retry.now(moment.timeNanos()), ""));
        } else {
            state.sandbox.put(settled);
        }
        announce("payment.refunded");
    }

    private SettlementItem book(
            SettlementItem.Kind kind, String reference, long amount, long timeNanos) {
        int tenant = payment.id().tenant();
        SettlementItem settled =
                SettlementItem.of(tenant, kind, reference, payment.money(), amount, timeNanos);
        state.ours.put(settled);
        return settled;
    }

    private Ledger.Entry entry() {
        return state.ledger.entry(payment.id().tenant(), payment.money(), moment);
    }

    private String provider() {
        return Ledger.PROVIDER + payment.money().code();
    }

    private void announce(String event) {
        state.announce(payment.id().tenant(), payment.id().paymentId(), event, moment);
    }
}

package io.windlass.features.payment.state;

import io.windlass.features.payment.state.Payment.Status;
import io.windlass.kernel.rule.Moment;

/** Books the charge, the deliveries and the refunds of a payment. Used by events only. */
public record Income(Payments state, Payment payment, Moment moment) {
    /**
     * Books a confirmed charge. The charge of a failed or cancelled payment is refunded, because
     * another payment may cover its orders.
     *
     * @param how the result to record in the attempts
     */
    public void take(String how) {
        state.ours.put(SettlementItem.of(
                payment.id().tenant(),
                SettlementItem.Kind.CHARGE,
                payment.id().paymentId(),
                payment.money(),
                payment.amount(),
                payment.checkout().isCharged() ? payment.checkout().chargedAtNanos() : moment.timeNanos()));
        if (payment.isOpen()) {
            keep(how);
        } else {
            giveBack();
        }
        state.stripe.charged(payment, moment);
    }

    private void keep(String how) {
        state.payments.put(payment.with(
                Status.SUCCEEDED, moment.timeNanos(), how, payment.retry().done()));
        Accounts accounts = accounts();
        for (Order order : payment.orders()) {
            state.books.credit(accounts, order.sellerId(), order.amount(), 0, 0);
            entry(accounts, Purpose.of("charge", payment), order)
                    .move(provider(), Ledger.PENDING + order.sellerId(), order.amount());
        }
        state.announce(payment.id().tenant(), payment.id().paymentId(), WebhookEvents.PAYMENT_SUCCEEDED, moment);
        state.tell(payment.id(), PaymentOutcome.News.PAID, moment);
    }

    private void giveBack() {
        Payment ended = payment;
        Accounts accounts = accounts();
        Refund refund =
                new Refund(freeId("late-" + moment.sequence()), payment.id().paymentId(), "", payment.amount());
        for (Order order : payment.orders()) {
            String pending = Ledger.PENDING + order.sellerId();
            ended = ended.with(order.refunded(order.amount()));
            entry(accounts, Purpose.of("late charge", payment), order).move(provider(), pending, order.amount());
            entry(accounts, refund.purpose("refund"), order).move(pending, provider(), order.amount());
        }
        state.payments.put(ended.with(
                payment.status(),
                moment.timeNanos(),
                "paid after its end: the buyer gets it back",
                payment.retry().done()));
        new Refunds(state, moment).request(refund, RefundStanding.Origin.LATE_CHARGE);
    }

    /** Makes the seller's share of an order payable. */
    public void deliver(Order order) {
        Order after = order.delivered(state.seller(payment, order).fee());
        long left = order.left();
        long fee = after.fee();
        Accounts accounts = accounts();
        state.payments.put(payment.with(after));
        state.books.credit(accounts, order.sellerId(), -left, left - fee, 0);
        String pending = Ledger.PENDING + order.sellerId();
        entry(accounts, Purpose.of("delivery", payment), order)
                .move(pending, Ledger.PAYABLE + order.sellerId(), left - fee);
        entry(accounts, Purpose.of("fee", payment), order)
                .move(pending, Ledger.FEES + payment.money().code(), fee);
    }

    /** Refunds a part of an order, or of a late charge whose refund has failed. */
    public void refund(Order order, Refund refund) {
        if (payment.isPaid()) {
            withdraw(order, refund.amount(), refund.purpose("refund"));
            new Refunds(state, moment).request(refund, RefundStanding.Origin.REQUEST);
        } else {
            new Claiming(state, payment.id(), moment).owe(-refund.amount(), refund.purpose("refund"));
            new Refunds(state, moment).request(refund, RefundStanding.Origin.LATE_CHARGE);
        }
    }

    /**
     * Moves money from an order to the provider, or back if {@code amount} is negative. After
     * delivery the fee is recomputed on the remainder, so the seller and the fee account share the
     * amount.
     */
    void withdraw(Order order, long amount, Purpose purpose) {
        Order after = order.refunded(amount);
        long ofFee = order.fee() - after.fee();
        Accounts accounts = accounts();
        state.payments.put(payment.with(after));
        Ledger.Entry entry = entry(accounts, purpose, order);
        if (order.isDelivered()) {
            state.books.credit(accounts, order.sellerId(), 0, ofFee - amount, 0);
            entry.move(Ledger.PAYABLE + order.sellerId(), provider(), amount - ofFee)
                    .move(Ledger.FEES + payment.money().code(), provider(), ofFee);
        } else {
            state.books.credit(accounts, order.sellerId(), -amount, 0, 0);
            entry.move(Ledger.PENDING + order.sellerId(), provider(), amount);
        }
    }

    /** Returns {@code wanted}, with a suffix if a client has used that refund id. */
    public Refund.Id freeId(String wanted) {
        Refund.Id id = new Refund.Id(payment.id().tenant(), wanted);
        while (state.refunds.contains(id)) {
            id = id.next();
        }
        return id;
    }

    private Accounts accounts() {
        return state.books.standing(payment).accounts();
    }

    private Ledger.Entry entry(Accounts accounts, Purpose purpose, Order order) {
        return state.ledger.entry(accounts, payment.money(), purpose.with(order), moment);
    }

    private String provider() {
        return Ledger.PROVIDER + payment.money().code();
    }
}

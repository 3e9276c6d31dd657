package io.windlass.features.payment.charges;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.refunds.Refunds;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payment.Status;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.RefundStanding;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Books the charge and the deliveries of a payment. Used by events only. */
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
        Refunds refunds = new Refunds(state, moment);
        Refund refund = new Refund(
                refunds.freeId(payment, "late-" + state.serials.of(moment)),
                payment.id().paymentId(),
                "",
                payment.amount());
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
        refunds.request(refund, RefundStanding.Origin.LATE_CHARGE);
    }

    /** Makes the seller's share of an order payable. */
    public void deliver(Order order) {
        Seller seller = state.seller(payment, order);
        Order after = order.delivered(payment.hasRates() ? order.rate() : seller.fee());
        long left = order.left();
        long fee = after.fee();
        Accounts accounts = accounts();
        state.payments.put(payment.with(after));
        seller.schedule()
                .ifPresent(one ->
                        state.sellers.put(seller.with(Optional.of(one.delivered(left - fee, moment.timeNanos())))));
        state.books.credit(accounts, order.sellerId(), -left, left - fee, 0);
        String pending = Ledger.PENDING + order.sellerId();
        entry(accounts, Purpose.of("delivery", payment), order)
                .move(pending, Ledger.PAYABLE + order.sellerId(), left - fee);
        entry(accounts, Purpose.of("fee", payment), order)
                .move(pending, Ledger.FEES + payment.money().code(), fee);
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

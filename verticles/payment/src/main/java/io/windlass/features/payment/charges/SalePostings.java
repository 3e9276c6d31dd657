package io.windlass.features.payment.charges;

import io.windlass.features.payment.payouts.Payouts;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.refunds.Refunds;
import io.windlass.features.payment.state.DelayedOrder;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payment.Status;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentSums;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PayoutSchedule;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.RefundStanding;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Books the charge and the deliveries of a payment. Used by events only. */
public class SalePostings {
    protected final Payments state;
    protected final Payment payment;
    protected final Moment moment;

    private SalePostings(Payments state, Payment payment, Moment moment) {
        this.state = state;
        this.payment = payment;
        this.moment = moment;
    }

    protected SalePostings(SalePostings today) {
        this(today.state, today.payment, today.moment);
    }

    /** The rules in force. */
    public static SalePostings of(Payments state, Payment payment, Moment moment) {
        return state.rulebook().inForce(SalePostings.class, new SalePostings(state, payment, moment));
    }

    /**
     * Books a confirmed charge. The charge of a failed or cancelled payment is refunded, because
     * another payment may cover its orders.
     *
     * @param how the result to record in the attempts
     */
    public void take(String how) {
        state.ours.put(payment.charge(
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
            state.older.count(accounts, order.sellerId(), order.amount(), 0, moment);
            entry(accounts, Purpose.of("charge", payment), order)
                    .move(provider(), Ledger.PENDING + order.sellerId(), order.amount());
        }
        PaymentSums.of(state).succeeded(state, payment);
        state.announce(payment.id(), WebhookEvents.PAYMENT_SUCCEEDED, moment);
        state.tell(payment.id(), PaymentOutcome.News.PAID, moment);
    }

    private void giveBack() {
        Payment ended = payment;
        Accounts accounts = accounts();
        Refunds refunds = Refunds.of(state, moment);
        Refund refund = new Refund(
                refunds.freeId(payment, "late-" + state.serials.of(moment)),
                payment.id().paymentId(),
                "",
                payment.amount());
        for (Order order : payment.orders()) {
            String pending = Ledger.PENDING + order.sellerId();
            ended = ended.with(order.refunded(order.amount(), state.fees()));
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

    /** Makes the seller's share of an order payable, at once or after the delay of its schedule. */
    public void deliver(Order order) {
        Seller seller = state.seller(payment, order);
        int rate = payment.hasRates() ? order.rate() : seller.frozenFee().orElse(seller.fee());
        int days = seller.schedule().map(one -> one.timing().delayDays()).orElse(0);
        DelayedOrder.Id id = new DelayedOrder.Id(payment.id(), order.orderId());
        if (state.books.delays.contains(id)) {
            return;
        }

        if (days == 0 || seller.hasOlderTerms()) {
            makePayable(order, rate);
        } else {
            long untilNanos = seller.schedule().orElseThrow().timing().delayEnd(moment.timeNanos());
            state.books.delays.put(new DelayedOrder(id, untilNanos, rate));
        }
    }

    protected void makePayable(Order order, int rate) {
        Seller seller = state.seller(payment, order);
        Order after = order.delivered(rate, state.fees());
        long left = order.left();
        long fee = after.fee();
        Accounts accounts = accounts();
        state.payments.put(payment.with(after));
        seller.schedule()
                .ifPresent(one -> state.sellers.put(seller.with(Optional.of(afterDelivery(seller, one, left - fee)))));
        state.older.count(accounts, order.sellerId(), -left, left - fee, moment);
        String pending = Ledger.PENDING + order.sellerId();
        entry(accounts, Purpose.of("delivery", payment), order)
                .move(pending, Ledger.PAYABLE + order.sellerId(), left - fee);
        entry(accounts, Purpose.of("fee", payment), order)
                .move(pending, Ledger.FEES + payment.money().code(), fee);
        Payouts.of(state, moment)
                .recover(state.seller(payment, order), accounts.psp(), payment.createdAtNanos(), left - fee);
    }

    protected PayoutSchedule afterDelivery(Seller seller, PayoutSchedule schedule, long amount) {
        if (seller.hasOlderTerms() && schedule.timing().delayDays() > 0) {
            return schedule.delaying(amount, moment.timeNanos());
        }
        return schedule.timing().interval() == PayoutSchedule.Interval.DELIVERY && amount > 0
                ? schedule.dueBy(moment.timeNanos(), schedule.refusal())
                : schedule;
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

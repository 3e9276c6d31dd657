package io.windlass.features.payment.claims;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.state.Books;
import io.windlass.features.payment.state.Claims;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Books the money that the provider takes from a payment or gives back. Used by events only. */
public record Claiming(Payments state, Payment.Id id, Moment moment) {
    /** Adds to the claims on the payment, and takes them from its orders as far as those reach. */
    public void add(Claims more, Purpose purpose) {
        Payment payment = payment();
        PaymentStanding before = state.books.standing(payment);
        Claims wanted = before.claims().plus(more);
        List<Claims> borne = Allocation.of(payment, before, wanted);
        List<PaymentStanding.Share> shares = new ArrayList<>();
        for (int i = 0; i < borne.size(); i++) {
            bear(i, before, borne.get(i), purpose);
            shares.add(new PaymentStanding.Share(borne.get(i), before.share(i).failedRefunds()));
        }
        put(before, before.with(wanted, List.copyOf(shares)), purpose);
        PaymentOutcome.News news = news(wanted);
        if (news != news(before.claims()) && payment.isPaid()) {
            state.tellLater(id, news, 0, /* refundId= */ "", moment);
        }
    }

    private static PaymentOutcome.News news(Claims claims) {
        if (claims.lost() > 0) {
            return PaymentOutcome.News.CHARGED_BACK;
        }
        return claims.disputed() > 0 ? PaymentOutcome.News.DISPUTED : PaymentOutcome.News.PAID;
    }

    private void bear(int index, PaymentStanding before, Claims share, Purpose purpose) {
        Payment payment = payment();
        Order order = payment.orders().get(index);
        Claims old = before.share(index).claims();
        if (share.equals(old)) {
            return;
        }
        long more = share.total() - old.total();
        withdraw(order, more, purpose);
        Books.ModeBalance balance = state.books.balance(new Seller.Id(id.tenant(), order.sellerId()), before.psp());
        state.books.balances.put(balance.claimed(
                share.disputed() - old.disputed(), more > 0 ? moment.sequence() : balance.claimedSequence()));
    }

    /** Gives the amount of a failed refund back to its order, or to the claims that wait for it. */
    public void restore(Refund refund, Purpose purpose) {
        Payment payment = payment();
        Order order = payment.order(refund.orderId()).orElseThrow();
        withdraw(order, -refund.amount(), purpose);
        PaymentStanding before = state.books.standing(payment);
        List<PaymentStanding.Share> shares = new ArrayList<>();
        for (int i = 0; i < payment.orders().size(); i++) {
            long failed = payment.orders().get(i).equals(order) ? refund.amount() : 0;
            shares.add(new PaymentStanding.Share(
                    before.share(i).claims(), before.share(i).failedRefunds() + failed));
        }
        state.books.payments.put(before.with(before.claims(), List.copyOf(shares)));
        add(Claims.NONE, purpose);
    }

    /** Changes the amount of a late charge that is still owed to its buyer. */
    public void owe(long more, Purpose purpose) {
        PaymentStanding before = state.books.standing(payment());
        put(before, before.plus(more, 0), purpose);
    }

    /**
     * Fails the charge. If it was booked, its amount is taken back and its orders can be paid anew.
     *
     * @param atNanos see {@code PaymentStanding.Failure}
     */
    public void failCharge(String why, long atNanos) {
        Payment before = payment();
        state.books.payments.put(state.books.standing(before).with(new PaymentStanding.Failure(true, atNanos, "")));
        state.sessions
                .find(id)
                .ifPresent(session -> state.sessions.put(
                        session.with(session.step(), session.retry().done())));
        if (!before.isBooked()) {
            state.fail(before, why, moment);
            return;
        }
        add(new Claims(0, 0, before.amount(), 0), Purpose.of("failed charge", before));
        Payment.Status status = before.isPaid() ? Payment.Status.FAILED : before.status();
        state.payments.put(payment().with(status, new Payment.Attempt(moment.timeNanos(), why, Retry.NEVER)));
        if (before.isPaid()) {
            state.announce(id.tenant(), id.paymentId(), WebhookEvents.PAYMENT_FAILED, moment);
        }
    }

    /** Notes the failed charge that Stripe is asked about; empty once it has answered. */
    public void doubt(String charge) {
        PaymentStanding standing = state.books.standing(payment());
        if (!standing.failure().isFailed()) {
            state.books.payments.put(standing.with(new PaymentStanding.Failure(false, 0, charge)));
        }
    }

    /** Adds a result to the attempts of the payment. */
    public void note(String result) {
        Payment payment = payment();
        state.payments.put(payment.with(
                payment.status(),
                new Payment.Attempt(moment.timeNanos(), Payment.Attempt.shortened(result), Retry.NEVER)));
    }

    private void put(PaymentStanding before, PaymentStanding after, Purpose purpose) {
        state.books.payments.put(after);
        Denomination money = payment().money();
        state.ledger
                .entry(after.accounts(), money, purpose, moment)
                .move(
                        Ledger.PROVIDER + money.code(),
                        Ledger.UNALLOCATED + money.code(),
                        after.unallocated() - before.unallocated());
    }

    private Payment payment() {
        return state.payment(id);
    }

    /**
     * Divides the claims on a payment among its orders, in proportion to what each has left. Shares
     * stay where they are until their claim changes, and no order bears more than it has.
     */
    private static final class Allocation {
        private final Payment payment;
        private final long[] left;

        /** By order, then by kind. */
        private final long[][] shares;

        private Allocation(Payment payment, PaymentStanding standing) {
            this.payment = payment;
            this.left = payment.orders().stream().mapToLong(Order::left).toArray();
            this.shares = new long[left.length][];
            Arrays.setAll(shares, order -> standing.share(order).claims().kinds());
        }

        /** The share of each order in the claims {@code wanted}. */
        static List<Claims> of(Payment payment, PaymentStanding standing, Claims wanted) {
            Allocation allocation = new Allocation(payment, standing);
            long[] kinds = wanted.kinds();
            for (int kind = 0; kind < Claims.KINDS; kind++) {
                allocation.release(kind, allocation.borne(kind) - kinds[kind]);
            }
            for (int kind = 0; kind < Claims.KINDS; kind++) {
                long more = Math.min(kinds[kind] - allocation.borne(kind), sum(allocation.left));
                allocation.spread(kind, more, allocation.left.clone(), 1);
            }
            return Arrays.stream(allocation.shares).map(Claims::of).toList();
        }

        private long borne(int kind) {
            return Arrays.stream(shares).mapToLong(share -> share[kind]).sum();
        }

        /** Gives back what was taken. More than that is a surplus, which only paid orders get. */
        private void release(int kind, long amount) {
            long[] taken = Arrays.stream(shares)
                    .mapToLong(share -> Math.max(0, share[kind]))
                    .toArray();
            long back = Math.min(amount, sum(taken));
            spread(kind, back, taken, -1);
            if (payment.isPaid()) {
                spread(
                        kind,
                        amount - back,
                        payment.orders().stream().mapToLong(Order::amount).toArray(),
                        -1);
            }
        }

        /** The last order with a weight gets the remainder of the rounding. */
        private void spread(int kind, long amount, long[] weights, int sign) {
            long rest = amount;
            long weight = sum(weights);
            for (int order = 0; order < left.length && rest > 0; order++) {
                long part = BigInteger.valueOf(rest)
                        .multiply(BigInteger.valueOf(weights[order]))
                        .divide(BigInteger.valueOf(weight))
                        .longValueExact();
                shares[order][kind] += sign * part;
                left[order] -= sign * part;
                rest -= part;
                weight -= weights[order];
            }
        }

        private static long sum(long[] amounts) {
            return Arrays.stream(amounts).sum();
        }
    }

    /**
     * Moves money from an order to the provider, or back if {@code amount} is negative. After
     * delivery the fee is recomputed on the remainder, so the seller and the fee account share the
     * amount.
     */
    public void withdraw(Order order, long amount, Purpose purpose) {
        Payment payment = payment();
        String provider = Ledger.PROVIDER + payment.money().code();
        Order after = order.refunded(amount);
        long ofFee = order.fee() - after.fee();
        Accounts accounts = state.books.standing(payment).accounts();
        state.payments.put(payment.with(after));
        Ledger.Entry entry = state.ledger.entry(accounts, payment.money(), purpose.with(order), moment);
        if (order.isDelivered()) {
            state.books.credit(accounts, order.sellerId(), 0, ofFee - amount, 0);
            entry.move(Ledger.PAYABLE + order.sellerId(), provider, amount - ofFee)
                    .move(Ledger.FEES + payment.money().code(), provider, ofFee);
        } else {
            state.books.credit(accounts, order.sellerId(), -amount, 0, 0);
            entry.move(Ledger.PENDING + order.sellerId(), provider, amount);
        }
    }
}

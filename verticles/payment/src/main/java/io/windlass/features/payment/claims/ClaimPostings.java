package io.windlass.features.payment.claims;

import io.windlass.features.payment.payouts.Payouts;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.state.Books;
import io.windlass.features.payment.state.Claims;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.PaymentSums;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Books the money that the provider takes from a payment or gives back. Used by events only. */
public class ClaimPostings {
    protected final Payments state;
    protected final Payment.Id id;
    protected final Moment moment;

    private ClaimPostings(Payments state, Payment.Id id, Moment moment) {
        this.state = state;
        this.id = id;
        this.moment = moment;
    }

    protected ClaimPostings(ClaimPostings today) {
        this(today.state, today.id, today.moment);
    }

    /** The rules in force. */
    public static ClaimPostings of(Payments state, Payment.Id id, Moment moment) {
        return state.rulebook().inForce(ClaimPostings.class, new ClaimPostings(state, id, moment));
    }

    /** Adds to the claims on the payment, and takes them from its orders as far as those reach. */
    public void add(Claims more, Purpose purpose) {
        PaymentStanding before = standing();
        Allocation allocation = allocation(more);
        allocation.attribute();
        book(before, allocation, purpose);
    }

    /** Sets the share of an order in one kind of claim. */
    public void assign(int order, Claims.Kind kind, long amount, Purpose purpose) {
        Allocation allocation = allocation(Claims.NONE);
        allocation.set(order, kind.index(), amount);
        book(standing(), allocation, purpose);
    }

    /** Adds a correction that one order bears alone; a negative one is its gain. */
    public void correct(int order, long amount, Purpose purpose) {
        Allocation allocation = allocation(new Claims(0, 0, 0, amount));
        allocation.set(
                order,
                Claims.Kind.CORRECTION.index(),
                standing().share(order).claims().corrected() + amount);
        book(standing(), allocation, purpose);
    }

    /** Begins to divide the claims of the payment, with {@code more} added. */
    protected Allocation allocation(Claims more) {
        return new Allocation(payment(), standing(), more);
    }

    void book(PaymentStanding before, Allocation allocation, Purpose purpose) {
        Payment payment = payment();
        Claims wanted = allocation.wanted;
        List<Claims> borne = allocation.shares();
        long unassigned = allocation.unassigned();
        hold(before, unassigned);
        List<PaymentStanding.Share> shares = new ArrayList<>();
        for (int i = 0; i < borne.size(); i++) {
            bear(i, before, borne.get(i), purpose);
            shares.add(new PaymentStanding.Share(borne.get(i), before.share(i).failedRefunds()));
        }
        PaymentStanding after =
                before.with(wanted, List.copyOf(shares)).with(before.debts().with(0, unassigned));
        long unborne = Math.max(0, wanted.total() - after.borne().total() - unassigned);
        put(before, after.accepting(Math.min(allocation.accepted, unborne)), purpose);
        PaymentOutcome.News news = news(wanted);
        if (news != news(before.claims()) && payment.isPaid()) {
            state.tellLater(id, news, 0, /* refundId= */ "", moment);
        } else {
            state.tellStanding(id, moment);
        }
    }

    /** Keeps from the payouts of each seller as much as its orders may have to bear. */
    protected void hold(PaymentStanding before, long unassigned) {
        Map<String, Long> sold = new TreeMap<>();
        payment().orders().forEach(order -> sold.merge(order.sellerId(), order.amount(), Long::sum));
        sold.forEach((seller, amount) -> {
            long more = Math.min(amount, unassigned)
                    - Math.min(amount, before.debts().unassigned());
            if (more != 0) {
                state.books.balances.put(state.books
                        .balance(new Seller.Id(id.tenant(), seller), before.psp())
                        .plusClaims(0, more));
            }
        });
    }

    private static PaymentOutcome.News news(Claims claims) {
        if (claims.lost() > 0) {
            return PaymentOutcome.News.CHARGED_BACK;
        }
        return claims.disputed() > 0 ? PaymentOutcome.News.DISPUTED : PaymentOutcome.News.PAID;
    }

    protected void bear(int index, PaymentStanding before, Claims share, Purpose purpose) {
        Payment payment = payment();
        Order order = payment.orders().get(index);
        Claims old = before.share(index).claims();
        if (share.equals(old)) {
            return;
        }
        long more = share.total() - old.total();
        withdraw(order, more, purpose);
        Books.ModeBalance balance = state.books.balance(new Seller.Id(id.tenant(), order.sellerId()), before.psp());
        state.books.balances.put(balance.plusClaims(share.disputed() - old.disputed(), 0));
    }

    /** Makes a failed refund a debt to the buyer. */
    public void restore(Refund refund, Purpose purpose) {
        Payment payment = payment();
        Order order = payment.order(refund.orderId()).orElseThrow();
        setAside(order, refund.amount(), purpose);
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

    /** Keeps the money of a failed refund for the buyer. */
    protected void setAside(Order order, long amount, Purpose purpose) {
        PaymentStanding before = standing();
        put(before, before.with(before.debts().plusFailed(payment().orders().indexOf(order), amount)), purpose);
    }

    /** Takes a refund from the debt to the buyer, and the rest from the order. */
    public void refund(Order order, long amount, Purpose purpose) {
        PaymentStanding before = standing();
        int index = payment().orders().indexOf(order);
        long owed = Math.min(amount, before.owed(index));
        if (owed > 0) {
            long own = Math.min(owed, before.debts().failedOf(index));
            put(before, before.plus(own - owed, 0).with(before.debts().plusFailed(index, -own)), purpose.with(order));
        }
        withdraw(order, amount - owed, purpose);
    }

    /** Changes the sum of the refunds to accounts of the wallet. */
    public void credit(long more) {
        state.books.payments.put(standing().with(standing().debts().plusCredited(more)));
    }

    /** Changes the failed refunds that name no order. */
    public void owe(long more, Purpose purpose) {
        PaymentStanding before = standing();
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
            PaymentSums.of(state).failed(state, before);
            state.announce(id, WebhookEvents.PAYMENT_FAILED, moment);
        }
    }

    /** Notes the failed charge that Stripe is asked about; empty once it has answered. */
    public void doubt(String charge) {
        PaymentStanding standing = standing();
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

    private void put(PaymentStanding before, PaymentStanding changed, Purpose purpose) {
        PaymentStanding after = withDebt(before, changed);
        state.books.payments.put(after);
        Denomination money = payment().money();
        state.ledger
                .entry(after.accounts(), money, purpose, moment)
                .move(
                        Ledger.PROVIDER + money.code(),
                        Ledger.UNALLOCATED + money.code(),
                        after.unallocated() - before.unallocated())
                .move(
                        Ledger.PROVIDER + money.code(),
                        Ledger.OWED + money.code(),
                        after.debts().owed() - before.debts().owed());
    }

    /** Brings the debt to the buyer up to date, and dates a debt that begins. */
    protected PaymentStanding withDebt(PaymentStanding before, PaymentStanding changed) {
        PaymentStanding after = changed.with(changed.debts()
                        .with(changed.dueToBuyer(), changed.debts().unassigned()))
                .plusRevocable(0);
        return after.debts().isOpen() && !before.debts().isOpen() ? after.inDebt(moment.timeNanos(), "") : after;
    }

    protected Payment payment() {
        return state.payment(id);
    }

    protected PaymentStanding standing() {
        return state.books.standing(payment());
    }

    /**
     * Moves money from an order to the provider, or back if {@code amount} is negative. After
     * delivery the fee is recomputed on the remainder, so the seller and the fee account share the
     * amount.
     */
    public void withdraw(Order order, long amount, Purpose purpose) {
        Payment payment = payment();
        String provider = Ledger.PROVIDER + payment.money().code();
        Order after = order.refunded(amount, state.fees());
        long ofFee = order.fee() - after.fee();
        Accounts accounts = state.books.standing(payment).accounts();
        state.payments.put(payment.with(after));
        Ledger.Entry entry = state.ledger.entry(accounts, payment.money(), purpose.with(order), moment);
        if (order.isDelivered()) {
            state.older.count(accounts, order.sellerId(), 0, ofFee - amount, moment);
            Payouts.of(state, moment)
                    .adjustDelayed(state.seller(payment, order), payment.createdAtNanos(), ofFee - amount);

            entry.move(Ledger.PAYABLE + order.sellerId(), provider, amount - ofFee)
                    .move(Ledger.FEES + payment.money().code(), provider, ofFee);
            Payouts.of(state, moment)
                    .recover(state.seller(payment, order), accounts.psp(), payment.createdAtNanos(), ofFee - amount);
        } else {
            state.older.count(accounts, order.sellerId(), -amount, 0, moment);
            entry.move(Ledger.PENDING + order.sellerId(), provider, amount);
        }
    }
}

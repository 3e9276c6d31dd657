package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The accounts of a payment, and all that its provider has reported since the charge. {@link
 * Order#refunded} counts the claims on an order too, so that no rule can spend that money again.
 *
 * @param claims on the whole payment; they may exceed what its orders have left
 * @param shares of the orders, by index; empty while all are {@link Share#NONE}
 * @param unreturned the failed refunds that name no order: those of a late charge, and the provider's own
 * @param fee the provider's fees, if they are in the payment's currency
 * @param revocable the failed refunds of an ordered payment that its orderer has not asked for
 */
public record PaymentStanding(
        Payment.Id id,
        Accounts accounts,
        Claims claims,
        @Property(max = Payment.ORDERS_MAX) List<Share> shares,
        long unreturned,
        long fee,
        Failure failure,
        @Since(4) Debts debts,
        @Since(5) DebtNotes notes,
        @Since(6) long revocable) {
    public static final RecordTable<Payment.Id, PaymentStanding> ROWS =
            RecordTable.of("payment-standings", Payment.Id.class, PaymentStanding.class);

    /** The claims that one order bears, and the sum of its failed refunds. */
    public record Share(Claims claims, long failedRefunds) {
        static final Share NONE = new Share(Claims.NONE, 0);
    }

    /**
     * The failure of a charge.
     *
     * @param atNanos the time at which the provider took it back; 0 if it never had the money
     * @param doubtedCharge a charge at Stripe that has failed, and may be the one that paid
     */
    public record Failure(boolean isFailed, long atNanos, String doubtedCharge) {}

    /**
     * The history of the debts.
     *
     * @param sinceNanos the time at which the open debt began; 0 if that is unknown
     * @param cause the provider's reason for the last failed refund
     * @param accepted the claims that the operator bears in place of the sellers
     */
    public record DebtNotes(long sinceNanos, String cause, long accepted) {}

    public static PaymentStanding of(Payment.Id id, Accounts accounts) {
        return new PaymentStanding(
                id,
                accounts,
                Claims.NONE,
                List.of(),
                0,
                0,
                new Failure(false, 0, ""),
                Debts.NONE,
                new DebtNotes(0, "", 0),
                0);
    }

    public Psp psp() {
        return accounts.psp();
    }

    public Share share(int index) {
        return shares.isEmpty() ? Share.NONE : shares.get(index);
    }

    /** The money of the payment that belongs to no order; negative if the provider took more. */
    public long surplus() {
        return failedRefunds() - claims.total() + borne().total();
    }

    /** The part of the surplus that the buyer is not owed. */
    public long unallocated() {
        return surplus() - debts.owed();
    }

    /** The failed refunds that were not made again. */
    public long failedRefunds() {
        return unreturned + debts.failed().stream().mapToLong(Long::longValue).sum();
    }

    /** The part of the failed refunds that no claim has given the buyer since. */
    public long dueToBuyer() {
        return Math.max(0, Math.min(failedRefunds(), surplus() + debts.unassigned() + notes.accepted));
    }

    /** The claims that the orders bear. */
    public Claims borne() {
        return shares.stream().map(Share::claims).reduce(Claims.NONE, Claims::plus);
    }

    /** The amount that a refund of an order takes from the debt to the buyer, before it takes from the seller. */
    public long owed(int index) {
        return partOf(debts.owed(), index);
    }

    /** The largest refund of an order. Unassigned claims may turn out to be its own, and accepted ones are gone. */
    public long refundable(Payment payment, int index) {
        long rest = payment.amount() - payment.refunded() - notes.accepted;
        return payment.isPaid()
                ? owed(index) + Math.max(0, Math.min(payment.orders().get(index).left(), rest) - debts.unassigned())
                : surplus();
    }

    /** The part of an order in an amount that is divided among those with failed refunds, from the first on. */
    private long partOf(long amount, int index) {
        long before = IntStream.range(0, index).mapToLong(this::failedOf).sum();
        return Math.max(0, Math.min(amount - before, failedOf(index)));
    }

    private long failedOf(int index) {
        return debts.failedOf(index) + Math.min(unreturned, share(index).claims.refunded());
    }

    /** The amount that refunds have given back or are giving back. */
    public long refunded(Payment payment) {
        return payment.refunded() - surplus() - claims.total() + claims.refunded();
    }

    /** The same for the order at {@code index}. */
    public long refunded(Payment payment, int index) {
        Order order = payment.orders().get(index);
        Claims borne = share(index).claims;
        long before =
                payment.orders().stream().limit(index).mapToLong(Order::amount).sum();
        long owed = Math.min(order.amount(), Math.max(0, unreturned - claims.refunded() - before));
        return order.refunded()
                - borne.total()
                + borne.refunded()
                - owed
                - partOf(Math.max(debts.owed(), failedRefunds() - claims.refunded() + borne().refunded()), index);
    }

    public PaymentStanding in(Accounts other) {
        return new PaymentStanding(id, other, claims, shares, unreturned, fee, failure, debts, notes, revocable);
    }

    public PaymentStanding with(Claims all, List<Share> borne) {
        return new PaymentStanding(id, accounts, all, borne, unreturned, fee, failure, debts, notes, revocable);
    }

    public PaymentStanding plus(long moreUnreturned, long moreFee) {
        return new PaymentStanding(
                id,
                accounts,
                claims,
                shares,
                unreturned + moreUnreturned,
                fee + moreFee,
                failure,
                debts,
                notes,
                revocable);
    }

    public PaymentStanding with(Failure other) {
        return new PaymentStanding(id, accounts, claims, shares, unreturned, fee, other, debts, notes, revocable);
    }

    public PaymentStanding with(Debts other) {
        return new PaymentStanding(id, accounts, claims, shares, unreturned, fee, failure, other, notes, revocable);
    }

    public PaymentStanding inDebt(long sinceNanos, String cause) {
        return new PaymentStanding(
                id,
                accounts,
                claims,
                shares,
                unreturned,
                fee,
                failure,
                debts,
                new DebtNotes(sinceNanos, cause, notes.accepted),
                revocable);
    }

    public PaymentStanding accepting(long amount) {
        return new PaymentStanding(
                id,
                accounts,
                claims,
                shares,
                unreturned,
                fee,
                failure,
                debts,
                new DebtNotes(notes.sinceNanos, notes.cause, amount),
                revocable);
    }

    /** A copy with a further revocable debt. It never exceeds the failed refunds. */
    public PaymentStanding plusRevocable(long more) {
        return new PaymentStanding(
                id,
                accounts,
                claims,
                shares,
                unreturned,
                fee,
                failure,
                debts,
                notes,
                Math.max(0, Math.min(revocable + more, debts.failedOf(0))));
    }
}

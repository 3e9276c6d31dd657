package io.windlass.features.hotel.state;

import io.windlass.base.retry.Backoff;
import io.windlass.features.hotel.state.Aftermath.RefundStatus;
import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The charges and the money of a reservation. Amounts are minor units.
 *
 * @param user the end user who owns the reservation; empty for none
 * @param taxes the hotel's taxes and fees at the time of the draft
 * @param refunds the newest refunds, for readers: the sums are those of {@code tenders}
 * @param movements the number of the next payment or refund
 * @param isConfirmed whether it was ever paid, or a bank debit has begun; the policy binds from then on
 * @param writtenOff the debt that the hotel has waived; it shrinks with that debt, and is never refunded
 * @param recovered the part that the refunds of changes and cancellations have made, which a restore has lost; it is
 *     due until they are repeated
 * @param successor the account that pays once the checkout page is closed
 * @param taxAmounts the amount of each tax; {@link Hotels#bill} adds those that format 4 has not stored
 * @param fee empty for a stay that was sold before format 5
 * @param stuckSinceNanos the time since which it {@link #isStuck}; 0 if it is not, and in format 4
 * @param firstOwned the number of the first payment whose transfer stores its owner; empty before format 6
 * @param cashAccounts the external accounts that have paid; their refunds wait for the desk
 */
public record Bill(
        Reservation.Id id,
        String user,
        List<Tax> taxes,
        Charges charges,
        @Property(max = TENDERS_MAX) List<Tender> tenders,
        @Property(max = TENDERS_MAX) List<Movement> refunds,
        int movements,
        boolean isConfirmed,
        long writtenOff,
        long recovered,
        Optional<Proposal> pending,
        Optional<TransferOrder.Party> successor,
        Optional<Annulment> annulment,
        Folio.Schedule schedule,
        @Since(5) List<Long> taxAmounts,
        @Since(5) Optional<StayFee> fee,
        @Since(5) long stuckSinceNanos,
        @Since(6) @Property(max = Credit.COUNT_MAX) List<Credit> credits,
        @Since(6) Optional<Integer> firstOwned,
        @Since(6) List<String> cashAccounts) {
    /** The format that has credits. */
    public static final int FORMAT = 6;

    public static final int TENDERS_MAX = 50;

    /** The pauses between the attempts at a transfer that the wallet refuses. */
    public static final Backoff BACKOFF = new Backoff(1_000, 600_000);

    static final RecordTable<Reservation.Id, Bill> ROWS =
            RecordTable.of("reservation-bills", Reservation.Id.class, Bill.class);

    /** A change that waits for its payment, and the charges after it. */
    public record Proposal(Folio.PendingChange change, Charges charges) {}

    /**
     * The cancellation.
     *
     * @param by guest or hotel; empty if that is unknown
     * @param credit the part of the total that is forgiven
     * @param otherRefunds the refunds that it has not caused
     */
    public record Annulment(String by, String reason, long credit, long otherRefunds) {
        public Annulment plusOtherRefunds(long amount) {
            return new Annulment(by, reason, credit, otherRefunds + amount);
        }
    }

    public static Bill ofDraft(Reservation draft, List<Tax> taxes, StayRules rules) {
        Charges charges = Charges.of(Folio.Target.of(draft), draft.cancellation(), true);
        return new Bill(
                draft.id(),
                "",
                taxes,
                charges,
                List.of(),
                List.of(),
                0,
                false,
                0,
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Folio.Schedule.NONE,
                rules.taxAmounts(taxes, charges.price(), charges.roomNights()),
                Optional.of(StayFee.NONE),
                0,
                List.of(),
                Optional.empty(),
                List.of());
    }

    public long total() {
        return charges.total(taxAmounts);
    }

    public Tax.Lines taxLines(Denomination money) {
        return Tax.lines(taxes, charges.price(), taxAmounts, money);
    }

    /** The part of the total that the cancellation forgives. */
    public long forgiven() {
        return annulment.map(Annulment::credit).orElse(0L);
    }

    /**
     * The price that is left of {@code total} after the credits, and after a cancellation that forgives {@code
     * forgiven}.
     */
    private long net(long total, long forgiven) {
        long early = credits.stream()
                .filter(one -> !one.isLate())
                .mapToLong(Credit::value)
                .sum();
        long late =
                credits.stream().filter(Credit::isLate).mapToLong(Credit::value).sum();
        return credits.isEmpty() ? total - forgiven : Math.max(0, total - Math.max(forgiven, early) - late);
    }

    /** The sum of its lines before a write-off. */
    public long net() {
        return net(total(), forgiven());
    }

    /** The amount that the guest pays for a change to the total {@code next}. */
    public long rise(long next) {
        return net(next, forgiven()) - net();
    }

    /** The fall of the total to {@code next}, negative; or the part of its rise that no credit covers. */
    public long difference(long next) {
        return next > total() ? rise(next) : next - total();
    }

    /** The lines less the payments, plus refunds and chargebacks; negative while the guest is owed money. */
    public long balance() {
        return unpaid() - waived() - sum(Tender::owed);
    }

    /** The lines less the money that the hotel keeps once all granted refunds have arrived. */
    public long unpaid() {
        return net() - sum(Tender::kept);
    }

    /** The amount that the guest has to pay. */
    public long due() {
        return Math.max(0, unpaid() - writtenOff);
    }

    /** The part of the write-off that covers a debt. */
    public long waived() {
        return Math.min(writtenOff, Math.max(0, unpaid()));
    }

    /** The write-off that is kept. A chargeback would count first, so a dispute keeps it all. */
    public long standingWriteOff() {
        return has(one -> one.payment().state() == State.DISPUTED) ? writtenOff : waived();
    }

    /** All refunds that are made or owed, and that of running debits. */
    public long refunded() {
        return refunded(forgiven());
    }

    private long refunded(long forgiven) {
        return sum(Tender::refunded) + Math.max(0, debits() + sum(Tender::kept) - net(total(), forgiven));
    }

    /** The part of a fall to the total {@code next} that the guest has not paid, or has got back already. */
    public long notRefunded(long next) {
        long fall = total() - next;
        return isConfirmed ? Math.max(0, Math.min(fall, unpaid() + rise(next) + fall - debits())) : 0;
    }

    private long debits() {
        return sum(one -> one.isDebiting() ? one.payment().amount() : 0);
    }

    /** Whether money is due and not on its way: a refund, the fee, or a part of a confirmed stay. */
    public boolean isStuck() {
        return has(Tender::isStuck) || isRetried() || (isConfirmed && due() > debits());
    }

    /** Whether the wallet has refused a transfer that the node repeats. */
    public boolean isRetried() {
        return has(one -> one.isRetried() && !cashAccounts.contains(one.payee().accountId()))
                || fee.filter(StayFee::isRefused).isPresent();
    }

    /** The refund of a cancellation that forgives {@code credit} in all. */
    public long refund(long credit) {
        return Math.max(
                0, refunded(credit) - annulment.map(Annulment::otherRefunds).orElse(refunded() - recovered));
    }

    /** The worst state of its refunds. */
    public RefundStatus refundStatus() {
        if (has(Tender::isStuck)) {
            return has(one -> one.isStuck() && one.payment().isByCard()) ? RefundStatus.FAILED : RefundStatus.OPEN;
        }
        boolean isPending = refunded() > sum(one -> one.standing().returned())
                || refunds.stream().anyMatch(one -> one.state() == State.PENDING);
        return isPending ? RefundStatus.PENDING : RefundStatus.SUCCEEDED;
    }

    /** Whether a request to pay the balance awaits its answer. */
    public boolean isPaying() {
        return successor.isPresent()
                || has(one -> !one.isOfChange() && one.payment().state() == State.ORDERED);
    }

    /** The rooms that it takes in a night: those of the stay, or of its pending change if they are more. */
    public int held(Night.Id night) {
        return Math.max(
                charges.held(night), pending.map(one -> one.charges.held(night)).orElse(0));
    }

    /**
     * The work that its money calls for. Card money is not released while it includes a refund that payments have not
     * set aside.
     */
    public Folio.Schedule nextWork(Reservation now, long retryNanos, boolean isReleased) {
        boolean isHeld = isReleased
                || !has(Tender::isEarned)
                || has(one -> one.isEarned() && one.owed() > one.standing().owed());
        return new Folio.Schedule(
                isRetried() ? retryNanos : Retry.NEVER,
                isHeld ? Retry.NEVER : asPaid(now).endNanos(),
                isReleased,
                isStuck());
    }

    /** The status that its money gives a reservation. Those after PAID do not depend on money. */
    public Status status(Status last) {
        if (last.compareTo(Status.PAID) > 0) {
            return last;
        }
        if (isConfirmed) {
            return due() == 0 ? Status.PAID : Status.PENDING;
        }
        return has(Tender::isOpen) ? Status.PENDING : Status.DRAFT;
    }

    /** The reservation with the status PAID if it is confirmed and only lacks money. */
    public Reservation asPaid(Reservation one) {
        return isConfirmed && one.status() == Status.PENDING ? one.with(Status.PAID, one.money()) : one;
    }

    /** Whether the token of {@code caller} reaches it; a key has the empty name. */
    public boolean isOpenTo(String caller) {
        return caller.isEmpty() || caller.equals(user);
    }

    /** The time of the node's next work on it. */
    public long dueNanos() {
        return Math.min(schedule.retryNanos(), schedule.releaseNanos());
    }

    public Optional<Tender> find(Predicate<Tender> condition) {
        return tenders.stream().filter(condition).findFirst();
    }

    public boolean has(Predicate<Tender> condition) {
        return find(condition).isPresent();
    }

    public long sum(ToLongFunction<Tender> amount) {
        return tenders.stream().mapToLong(amount).sum();
    }

    /** Whether it has no room for another payment; failed ones make way. */
    public boolean isFull() {
        return sum(one -> one.payment().state() == State.FAILED ? 0 : 1) >= TENDERS_MAX;
    }

    /** Whether nothing is under way, stuck or scheduled. */
    boolean isSettled() {
        return dueNanos() == Retry.NEVER
                && !schedule.isStuck()
                && !has(one -> one.isOpen() || one.isAsked())
                && fee.filter(one -> one.ordered() != 0).isEmpty();
    }

    /** The first night that can change. Nobody has slept in the rooms of a draft. */
    public LocalDate firstOpen(LocalDate today) {
        return isConfirmed ? today : LocalDate.EPOCH;
    }

    /** A copy with other credits. */
    public Bill with(List<Credit> lines, long otherWriteOff, Optional<Integer> owned) {
        return new Bill(
                id,
                user,
                taxes,
                charges,
                tenders,
                refunds,
                movements,
                isConfirmed,
                otherWriteOff,
                recovered,
                pending,
                successor,
                annulment,
                schedule,
                taxAmounts,
                fee,
                stuckSinceNanos,
                lines,
                owned,
                cashAccounts);
    }
}

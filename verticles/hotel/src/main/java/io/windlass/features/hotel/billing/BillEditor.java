package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.ChangeReservation;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.Credit;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.HotelWebhooks;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.hotel.state.StayFee;
import io.windlass.features.hotel.state.StayWebhook;
import io.windlass.features.hotel.state.Tender;
import io.windlass.features.hotel.state.UnpaidRooms;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentOutcome.Standing;
import io.windlass.features.wallet.orders.ReversalNotice;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.features.wallet.orders.TransferOutcome;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Changes a reservation with its bill. An event states charges or payments; the refunds, the taken rooms and the status
 * follow from them in {@link #store}. Used by one event.
 */
public final class BillEditor {
    private static final Stay.Guest ERASED = new Stay.Guest(PaymentOrder.ERASED, Optional.empty());

    private final Hotels state;
    private final Moment moment;
    private final Reservation earlier;
    private final Bill before;
    private final BillPayments payments;
    private final BillCredits credits;
    private Reservation now;
    private String user;
    private Charges charges;
    private boolean isConfirmed;

    private Optional<Bill.Proposal> pending;
    private Optional<TransferOrder.Party> successor;

    private long retryNanos;
    private boolean isReleased;
    private Optional<String> webhook = Optional.empty();

    private BillEditor(Hotels state, Reservation.Id id, Moment moment) {
        this.state = state;
        this.moment = moment;
        this.earlier = state.reservations.get(id);
        this.before = state.bill(earlier);
        this.payments = new BillPayments(state, before, moment);
        this.now = state.older.withoutOlderMoney(earlier);
        this.user = before.user();
        this.charges = before.charges();
        this.isConfirmed = before.isConfirmed();
        this.credits = new BillCredits(before);
        this.pending = before.pending();
        this.successor = before.successor();

        this.retryNanos = before.schedule().retryNanos() == Retry.NEVER
                ? 0
                : before.schedule().retryNanos();
        this.isReleased = before.schedule().isReleased();
    }

    /** Runs {@code work}, and stores the rows. The first bill of an older stay asks about its cards. */
    public static void edit(Hotels state, Reservation.Id id, Moment moment, Consumer<BillEditor> work) {
        BillEditor editor = new BillEditor(state, id, moment);
        if (!state.bills.contains(id)) {
            editor.ask();
        }
        work.accept(editor);
        editor.store();
    }

    void own(String owner) {
        user = owner;
    }

    void setCommission(int rate) {
        payments.put(
                before.fee().orElse(StayFee.NONE).with(before.tenders(), new StayFee.Rate(before.movements(), rate)));
    }

    /** Takes the wallet's answer to a transfer of commission. */
    void settleCommission(boolean isMade) {
        StayFee after = state.older.answered(payments.commission().orElseThrow(), isMade);
        payments.put(after);
        retryNanos = moment.timeNanos() + Bill.BACKOFF.nanos(after.transfers());
    }

    void waiveDebt() {
        credits.writeOff(before.due());
    }

    /** The refund of a credit is none of the cancellation. */
    void give(Credit credit) {
        credits.add(credit);
        credits.countOtherRefund(bill().refunded() - before.refunded());
    }

    void voidCredit(String id) {
        credits.cancel(id);
        isReleased &= !payments.keepBack(bill().due());
    }

    void addCash(String accountId) {
        payments.addCash(accountId);
    }

    void ask() {
        payments.ask();
    }

    /** Orders the payment of the balance. An account waits for the end of an open checkout page. */
    void pay(TransferOrder.Party payer, String returnUrl, PaymentSettings.Ticket ticket, long sequence) {
        Bill bill = bill();
        Reservation.Money money = now.money().paidAt(sequence);
        if (bill.has(Tender::isOpen)) {
            bill.tenders().forEach(payments::withdraw);
            successor = Optional.of(payer);
        } else if (bill.due() == 0) {
            payments.forgetFailed();
            isConfirmed = true;
        } else {
            int attempt = money.attempts() + 1;
            Movement payment = Movement.payment(
                    payments.next(),
                    payer,
                    bill.due(),
                    Movement.Cause.NONE,
                    now.id().transaction(attempt));
            money = payment.isByCard()
                    ? money.paying(PayBill.page(attempt, ticket), payer.partition(), sequence)
                    : money.paying(payer.accountId(), payer.partition(), sequence);
            payments.collect(payment, now.stay(), user, returnUrl, ticket);
        }
        now = now.with(now.status(), money);
    }

    /** Applies a change, or holds its rooms until {@code payment} is made. */
    void amend(ChangeReservation change, Amendment next, Optional<Movement> payment) {
        state.changes.add(change, moment);
        abandonChange();
        if (payment.isEmpty()) {
            move(next.target(), next.charges());
            return;
        }
        pending = Optional.of(new Bill.Proposal(
                new Folio.PendingChange(payment.get().number(), next.target(), change.page()), next.charges()));
        payments.collect(
                payment.get(),
                next.target().stay(),
                user,
                change.asked().returnUrl().orElse(""),
                change.ticket());
    }

    /** Sets a status, which takes or frees the rooms from the night {@code firstOpen} on. */
    void note(Status status, LocalDate firstOpen) {
        boolean keepsArrival = pending.filter(one ->
                        one.change().target().stay().checkIn().equals(now.stay().checkIn()))
                .isPresent();
        if (!status.holdsRooms() || !now.status().holdsRooms() || !keepsArrival) {
            abandonChange();
        }
        charges = charges.holding(status.holdsRooms(), firstOpen);
        now = now.with(status, now.money());
    }

    /** Cancels the stay, or forgives more of a cancelled one. The author and the reason of the first time stand. */
    void cancel(String by, String reason, long credit, LocalDate firstOpen) {
        credits.annul(by, reason, credit, before.refunded());
        successor = Optional.empty();
        payments.tenders(one -> !one.isOfChange()).forEach(payments::withdraw);
        note(Status.CANCELLED, firstOpen);
        payments.repeatRefunds(before, Optional.empty());
    }

    void repeatRefunds(Optional<TransferOrder.Party> account) {
        payments.handOverCash();
        payments.repeatRefunds(before, account);
    }

    /** Does the scheduled work. */
    void tend() {
        if (retryNanos <= moment.timeNanos()) {
            payments.tenders(Tender::isRetried).forEach(one -> payments.put(one.granting(0, one.payee())));
            payments.commission().map(fee -> fee.plusPaid(0)).ifPresent(payments::put);
        }
        if (before.schedule().releaseNanos() <= moment.timeNanos()) {
            payments.tenders(Tender::isEarned).forEach(payments::release);
            isReleased = true;
        }
    }

    void eraseGuest() {
        now = now.with(now.roomType(), now.stay().with(ERASED), now.nights());
        user = "";

        credits.eraseReasons();
        before.tenders().forEach(payments::eraseBuyer);
    }

    /** Takes the wallet's answer to a payment, or to its refund. */
    void settle(Tender tender, TransferOutcome outcome) {
        int refusal = outcome.refusal();
        if (tender.isOpen()) {
            advance(
                    tender,
                    tender.with(
                            refusal == 0
                                    ? tender.payment().with(State.SUCCEEDED)
                                    : tender.payment().refused(refusal)));
            return;
        }
        long overtaken = payments.orderedRefund(tender).amount() - tender.owed();
        if (outcome.reversed() != 0 || (outcome.isOvertaken() && overtaken > 0)) {
            long granted = payments.reversed(credits.revoking(tender, outcome.reversed()), outcome.reversed())
                    .granted();
            credits.addOlderReversal(outcome.reversed(), granted - tender.granted(), before);
            credits.countOtherRefund(outcome.reversed() != 0 ? outcome.reversed() : overtaken);
            return;
        }

        // A reversal that came while the refund was under way has lowered the amount that was owed.
        credits.refundedElsewhere("", refusal == 0 ? Math.max(0, overtaken) : 0);
        int attempt = payments.refunded(tender, refusal == 0);
        retryNanos = moment.timeNanos() + Bill.BACKOFF.nanos(attempt + 1);
        announceIf(refusal == 0, HotelWebhooks.REFUNDED);
        announceIf(refusal != 0 && attempt == 1, HotelWebhooks.REFUND_FAILED);
    }

    /** Takes the wallet's notice that a client has reversed a part of a payment, or has undone that. */
    void settle(Tender tender, ReversalNotice notice) {
        long undone = Math.max(0, -notice.amount());
        Tender after = tender.revoking(undone).told(tender.standing().plusReturned(notice.amount()), false);
        payments.put(after);
        payments.noteReversal(after, refundKind(), notice.id(), notice.amount());
        revoked(notice.id(), undone);
        credits.refundedElsewhere(notice.id(), Math.max(0, after.refunded() - tender.refunded()));
        announceIf(undone == 0, HotelWebhooks.REFUNDED);
    }

    private void revoked(String refundId, long amount) {
        if (amount > 0) {
            credits.revoke(refundId, amount);
            isReleased = false;
        }
    }

    /** Takes a statement about a card. */
    void settle(Tender tender, PaymentOutcome outcome, Standing standing) {
        long revoked = outcome.news() == PaymentOutcome.News.REFUND_REVOKED ? outcome.amount() : 0;
        revoked("", revoked);
        long keptBack = Math.max(0, -outcome.amount());
        isReleased &= keptBack == 0;
        Tender after = tender.revoking(revoked + keptBack)
                .told(standing, outcome.news() == PaymentOutcome.News.GIVEN_BACK)
                .with(tender.stated(standing, outcome.refusal()));
        long elsewhere = standing.lost() == tender.standing().lost()
                ? Math.max(0, after.refunded() - tender.refunded())
                : after.granted() - tender.granted();
        if (payments.recovers(outcome.refundId()) && credits.annulment().isEmpty()) {
            credits.recover(elsewhere);
        } else {
            credits.refundedElsewhere(outcome.refundId(), elsewhere);
        }
        advance(tender, after);
        if (!outcome.refundId().isEmpty()) {
            State refund = BillOrders.refundState(outcome.news());
            payments.note(
                    after, refundKind(), new Movement.Progress(refund, 1, outcome.refundId(), outcome.amount(), 0));
            announceIf(refund == State.SUCCEEDED, HotelWebhooks.REFUNDED);
            announceIf(refund == State.FAILED, HotelWebhooks.REFUND_FAILED);
        }
    }

    /** Follows a payment to its next state. A bank debit counts from its start, since it takes days. */
    private void advance(Tender tender, Tender after) {
        payments.put(after);
        State reached = after.payment().state();
        boolean isPromised = after.isMade() || after.isDebiting();
        isConfirmed |= isPromised;
        if (pending.filter(one -> one.change().payment() == after.number()).isPresent()) {
            if (isPromised) {
                move(pending.get().change().target(), pending.get().charges());
            } else if (!after.isOpen()) {
                abandonChange();
            }
        } else if (after.isMade()
                && !tender.isMade()
                && after.payment().progress().refusal() != 0) {
            payments.put(after.granting(after.kept(), after.payee()));
        }
        if (after.isMade() && !tender.isMade()) {
            isReleased = false;
        }
        if (reached != tender.payment().state()) {
            announceIf(reached == State.DISPUTED, HotelWebhooks.DISPUTED);
            announceIf(reached == State.CHARGED_BACK, HotelWebhooks.CHARGED_BACK);
            announceIf(reached == State.FAILED && tender.isDebiting(), HotelWebhooks.PAYMENT_FAILED);
        }
        if (successor.isPresent() && !bill().has(Tender::isOpen)) {
            TransferOrder.Party account = successor.get();
            successor = Optional.empty();
            if (bill().due() > 0) {
                pay(account, "", PayBill.NO_TICKET, now.money().paid());
            }
        }
    }

    /** Ends the pending change. The refusal marks its payment, which goes back if it still arrives. */
    private void abandonChange() {
        for (Tender one : payments.tenders(each ->
                pending.filter(next -> next.change().payment() == each.number()).isPresent())) {
            payments.withdraw(one);
            if (one.payment().progress().refusal() == 0) {
                payments.put(one.with(one.payment()
                        .refused(HotelRejection.CHANGE_NOT_PAID.number())
                        .with(one.payment().state())));
            }
        }
        pending = Optional.empty();
    }

    private void move(Folio.Target target, Charges next) {
        now = now.with(target.roomType(), target.stay(), target.nights());
        charges = next;
        pending = Optional.empty();
        announceIf(isConfirmed, HotelWebhooks.CHANGED);
    }

    private void announceIf(boolean hasHappened, String event) {
        webhook = hasHappened ? Optional.of(event) : webhook;
    }

    private Movement.Kind refundKind() {
        return credits.annulment().isPresent() ? Movement.Kind.CANCELLATION_REFUND : Movement.Kind.REFUND;
    }

    private Bill bill() {
        return bill(before.schedule());
    }

    private Bill bill(Folio.Schedule schedule) {
        long since = before.stuckSinceNanos() == 0 ? moment.timeNanos() : before.stuckSinceNanos();
        return new Bill(
                now.id(),
                user,
                before.taxes(),
                charges,
                payments.tenders(any -> true),
                payments.refunds(),
                payments.next(),
                isConfirmed,
                credits.writtenOff(),
                credits.recovered(),
                pending,
                successor,
                credits.annulment(),
                schedule,
                state.rules().taxAmounts(before, charges),
                payments.commission(),
                schedule.isStuck() ? since : 0,
                credits.lines(),
                before.firstOwned(),
                payments.cashAccounts());
    }

    private void store() {
        credits.follow(bill());
        payments.grant(-bill().unpaid());
        payments.refund(refundKind(), now.stay());
        payments.payCommission(now.stay());
        now = now.with(bill().status(now.status()), now.money());
        Bill after = bill(bill().nextWork(now, retryNanos, isReleased));
        state.nights.rebook(before, after);
        UnpaidRooms.count(state, earlier, before.user(), -1);
        UnpaidRooms.count(state, now, user, 1);
        state.reservations.put(now);
        state.bills.put(state.rules().stored(after));
        webhook.or(() -> StayWebhook.event(now.status()).filter(any -> now.status() != earlier.status()))
                .ifPresent(event -> state.announce(now.id(), event, moment));
    }
}

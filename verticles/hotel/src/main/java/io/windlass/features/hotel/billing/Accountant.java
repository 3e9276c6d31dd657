package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.ChangeReservation;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.HotelWebhooks;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.hotel.state.RefusedRefunds;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.hotel.state.Tender;
import io.windlass.features.hotel.state.Tidings;
import io.windlass.features.hotel.state.UnpaidRooms;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentOutcome.Standing;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Changes a reservation with its bill. An event states charges or payments; the refunds, the taken rooms and the status
 * follow from them in {@link #store}. Used by one event.
 */
final class Accountant {
    private static final Stay.Guest ERASED = new Stay.Guest(PaymentOrder.ERASED, Optional.empty());

    private final Hotels state;
    private final Moment moment;
    private final Reservation earlier;
    private final Bill before;
    private final Till till;
    private Reservation now;
    private String user;
    private Charges charges;
    private boolean isConfirmed;
    private long goodwill;
    private long recovered;
    private Optional<Bill.Proposal> pending;
    private Optional<TransferOrder.Party> successor;
    private Optional<Bill.Annulment> annulment;
    private long retryNanos;
    private boolean isReleased;
    private Optional<String> webhook = Optional.empty();

    private Accountant(Hotels state, Reservation.Id id, Moment moment) {
        this.state = state;
        this.moment = moment;
        this.earlier = state.reservations.find(id).orElseThrow();
        this.before = state.bill(earlier);
        this.till = new Till(state, before, moment);
        this.now = earlier.with(
                earlier.status(),
                earlier.money().given(Reservation.Giving.NOTHING, 0).opened(false));
        this.user = before.user();
        this.charges = before.charges();
        this.isConfirmed = before.isConfirmed();
        this.goodwill = before.goodwill();
        this.recovered = before.recovered();
        this.pending = before.pending();
        this.successor = before.successor();
        this.annulment = before.annulment();
        this.retryNanos = before.schedule().retryNanos() == Retry.NEVER
                ? 0
                : before.schedule().retryNanos();
        this.isReleased = before.schedule().isReleased();
    }

    /** Runs {@code work}, and stores the rows. A new bill replaces the rows of format 3. */
    static void work(Hotels state, Reservation.Id id, Moment moment, Consumer<Accountant> work) {
        Accountant accountant = new Accountant(state, id, moment);
        if (!state.bills.contains(id)) {
            state.folios.removeIfPresent(id);
            state.aftermaths.removeIfPresent(id);
            accountant.ask();
        }
        work.accept(accountant);
        accountant.store();
    }

    void own(String owner) {
        user = owner;
    }

    void ask() {
        till.ask();
    }

    /** Orders the payment of the balance. An account waits for the end of an open checkout page. */
    void pay(TransferOrder.Party payer, String returnUrl, PaymentSettings.Ticket ticket, long sequence) {
        Bill bill = bill();
        Reservation.Money money = now.money().paidAt(sequence);
        if (bill.has(Tender::isOpen)) {
            bill.tenders().forEach(till::withdraw);
            successor = Optional.of(payer);
        } else if (bill.due() == 0) {
            till.forgetFailed();
            isConfirmed = true;
        } else {
            int attempt = money.attempts() + 1;
            Movement payment = Movement.payment(
                    till.next(),
                    payer,
                    bill.due(),
                    Movement.Cause.NONE,
                    now.id().transaction(attempt));
            money = payment.isByCard()
                    ? money.paying(PayBill.page(attempt, ticket), payer.partition(), sequence)
                    : money.paying(payer.accountId(), payer.partition(), sequence);
            till.collect(payment, now.stay(), user, returnUrl, ticket);
        }
        now = now.with(now.status(), money);
    }

    /** Applies a change, or holds its rooms until {@code payment} is made. */
    void amend(ChangeReservation change, Amendment next, Optional<Movement> payment) {
        abandonChange();
        if (payment.isEmpty()) {
            move(next.target(), next.charges());
            return;
        }
        pending = Optional.of(new Bill.Proposal(
                new Folio.PendingChange(payment.get().number(), next.target(), change.page()), next.charges()));
        till.collect(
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
        if (!status.holdsRooms() || !keepsArrival) {
            abandonChange();
        }
        charges = charges.holding(status.holdsRooms(), firstOpen);
        now = now.with(status, now.money());
    }

    /** Cancels the stay, or forgives more of a cancelled one. The author and the reason of the first time stand. */
    void cancel(String by, String reason, long credit, LocalDate firstOpen) {
        Bill.Annulment first = annulment.orElse(new Bill.Annulment(by, reason, 0, before.refunded(0) - recovered));
        // The cancellation that a restore has lost was in time for its refund.
        goodwill += recovered;
        recovered = 0;
        annulment = Optional.of(new Bill.Annulment(first.by(), first.reason(), credit, first.otherRefunds()));
        successor = Optional.empty();
        till.tenders(one -> !one.isOfChange()).forEach(till::withdraw);
        note(Status.CANCELLED, firstOpen);
        repeatRefunds(Optional.empty());
    }

    /** Repeats refused refunds. {@code account} gets those of the wallet, or those of cards if there are no others. */
    void repeatRefunds(Optional<TransferOrder.Party> account) {
        for (Tender one : till.tenders(each -> each.owed() > 0)) {
            boolean isByCard = one.payment().isByCard();
            till.put(one.granting(
                    0,
                    account.filter(any -> before.has(each -> each.number() == one.number() && each.isStuck()))
                            .filter(any -> !isByCard || !before.has(Tender::isRetried))
                            .orElse(isByCard ? one.payment().party() : one.payee())));
        }
    }

    /** Does the scheduled work. */
    void tend() {
        if (retryNanos <= moment.timeNanos()) {
            till.tenders(Tender::isRetried).forEach(one -> till.put(one.granting(0, one.payee())));
        }
        if (before.schedule().releaseNanos() <= moment.timeNanos()) {
            till.tenders(Tender::isEarned).forEach(till::release);
            isReleased = true;
        }
    }

    void eraseGuest() {
        Stay stay = now.stay();
        now = now.with(
                now.roomType(),
                new Stay(stay.hotelId(), stay.roomType(), stay.checkIn(), stay.checkOut(), stay.rooms(), ERASED),
                now.nights());
        user = "";
        annulment = annulment.map(one -> new Bill.Annulment(one.by(), "", one.credit(), one.otherRefunds()));
        before.tenders().forEach(till::eraseBuyer);
    }

    /** Takes the wallet's answer to a payment, or to its refund. */
    void hear(Tender tender, int refusal) {
        if (tender.isOpen()) {
            advance(
                    tender,
                    tender.with(
                            refusal == 0
                                    ? tender.payment().with(State.SUCCEEDED)
                                    : tender.payment().refused(refusal)));
            return;
        }
        int attempt = till.refunded(tender, refusal == 0);
        retryNanos = moment.timeNanos() + RefusedRefunds.BACKOFF.nanos(attempt + 1);
        announceIf(refusal == 0, HotelWebhooks.REFUNDED);
        announceIf(refusal != 0 && attempt == 1, HotelWebhooks.REFUND_FAILED);
    }

    /** Takes a statement about a card. */
    void hear(Tender tender, PaymentOutcome outcome, Standing standing) {
        Tender after = tender.told(standing, outcome.news() == PaymentOutcome.News.GIVEN_BACK)
                .with(tender.stated(standing, outcome.refusal()));
        long elsewhere = standing.lost() == tender.standing().lost()
                ? Math.max(0, after.refunded() - tender.refunded())
                : after.granted() - tender.granted();
        if (till.recovers(outcome.refundId()) && annulment.isEmpty()) {
            recovered += elsewhere;
        } else {
            goodwill += elsewhere;
        }
        annulment = annulment.map(
                one -> new Bill.Annulment(one.by(), one.reason(), one.credit(), one.otherRefunds() + elsewhere));
        advance(tender, after);
        if (!outcome.refundId().isEmpty()) {
            State refund = switch (outcome.news()) {
                case REFUND_PENDING -> State.PENDING;
                case REFUND_FAILED -> State.FAILED;
                default -> State.SUCCEEDED;
            };
            till.note(after, refundKind(), new Movement.Progress(refund, 1, outcome.refundId(), outcome.amount(), 0));
            announceIf(refund == State.SUCCEEDED, HotelWebhooks.REFUNDED);
            announceIf(refund == State.FAILED, HotelWebhooks.REFUND_FAILED);
        }
    }

    /** Follows a payment to its next state. A bank debit counts from its start, since it takes days. */
    private void advance(Tender tender, Tender after) {
        till.put(after);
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
            till.put(after.granting(after.kept(), after.payee()));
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
        for (Tender one : till.tenders(each ->
                pending.filter(next -> next.change().payment() == each.number()).isPresent())) {
            till.withdraw(one);
            if (one.payment().progress().refusal() == 0) {
                till.put(one.with(one.payment()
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
        return annulment.isPresent() ? Movement.Kind.CANCELLATION_REFUND : Movement.Kind.REFUND;
    }

    private Bill bill() {
        return bill(before.schedule());
    }

    private Bill bill(Folio.Schedule schedule) {
        return new Bill(
                now.id(),
                user,
                before.taxes(),
                charges,
                till.tenders(any -> true),
                till.refunds(),
                till.next(),
                isConfirmed,
                goodwill,
                recovered,
                pending,
                successor,
                annulment,
                schedule);
    }

    private void store() {
        long unpaid = bill().unpaid();
        goodwill = bill().standingGoodwill();
        recovered = Math.min(recovered, Math.max(0, unpaid - goodwill));
        till.grant(-unpaid);
        till.refund(refundKind(), now.stay());
        now = now.with(status(bill()), now.money());
        Bill after = bill(schedule(bill()));
        takeRooms(after);
        UnpaidRooms.count(state, earlier, before.user(), -1);
        UnpaidRooms.count(state, now, user, 1);
        state.reservations.put(now);
        state.bills.put(after);
        webhook.or(() -> Tidings.event(now.status()).filter(any -> now.status() != earlier.status()))
                .ifPresent(event -> state.announce(now.id(), event, moment));
    }

    private Status status(Bill bill) {
        if (now.status().compareTo(Status.PAID) > 0) {
            return now.status();
        }
        if (isConfirmed) {
            return bill.due() == 0 ? Status.PAID : Status.PENDING;
        }
        return bill.has(Tender::isOpen) ? Status.PENDING : Status.DRAFT;
    }

    /** Card money is not released while it includes a refund that payments have not set aside. */
    private Folio.Schedule schedule(Bill bill) {
        boolean isHeld = isReleased
                || !bill.has(Tender::isEarned)
                || bill.has(one -> one.isEarned() && one.owed() > one.standing().owed());
        return new Folio.Schedule(
                bill.has(Tender::isRetried) ? retryNanos : Retry.NEVER,
                isHeld ? Retry.NEVER : bill.asPaid(now).endNanos(),
                isReleased,
                bill.has(Tender::isStuck));
    }

    private void takeRooms(Bill after) {
        if (after.charges().equals(before.charges()) && pending.equals(before.pending())) {
            return;
        }
        Stream.of(before, after)
                .flatMap(bill ->
                        Stream.concat(Stream.of(bill.charges()), bill.pending().map(Bill.Proposal::charges).stream()))
                .flatMap(each -> each.lines().stream())
                .map(Charges.RoomNight::night)
                .distinct()
                .filter(id -> after.held(id) != before.held(id))
                .forEach(id -> state.nights.change(
                        id.roomType(),
                        id.date(),
                        id.date().plusDays(1),
                        night -> night.plus(after.held(id) - before.held(id))));
    }
}

package io.windlass.features.hotel.rules;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.BillView;
import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Tax;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.record.DecidedIds;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.OnceCommand;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Changes the dates, rooms or guest of a reservation. If it costs more, the reservation stays as it
 * is until the difference is paid.
 *
 * @param ticket of the guest's page; empty texts unless a card pays
 * @param partition that of the account or of payments; 0 for the hotel's own
 * @param tags those of {@code If-Match}; a repeated change is answered whatever they are
 */
@Message(value = 0x061A, format = 3)
public record ChangeReservation(
        RequestedChange asked, PaymentSettings.Ticket ticket, int partition, Optional<String> tags)
        implements HotelCommand, OnceCommand<Hotels>, LastingCommand<Hotels> {

    public Reservation.Id reservation() {
        return asked.reservation();
    }

    @Override
    public int tenant() {
        return reservation().tenant();
    }

    @Override
    public CommandId id() {
        return asked.changeId();
    }

    @Override
    public boolean isOpening() {
        return true;
    }

    @Override
    public DecidedIds decidedIds(Hotels state) {
        return state.changes;
    }

    @Override
    public Rejection idTaken() {
        return HotelRejection.IDEMPOTENCY_MISMATCH;
    }

    /** The first event of a change with a payment is outdated once the payment has an answer. */
    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        if (state.bills.contains(reservation())) {
            return Outcome.answered(Bill.CHANGING_FORMAT);
        }
        Folio folio = state.folio(reservation());
        Reservation.Online page = folio.pending().map(Folio.PendingChange::page).orElse(Reservation.Online.NONE);
        return payment(folio)
                .filter(one -> one.state() != Movement.State.ORDERED)
                .<Outcome<Hotels>>map(
                        one -> Outcome.answered(HotelDocuments.ChangedStay.paidBy(state, reservation(), one, page)))
                .orElseGet(() -> OnceCommand.super.decide(state, moment));
    }

    @Override
    public Outcome<Hotels> decideFirst(Hotels state, Moment moment) {
        Optional<Reservation> found = state.reservations.find(reservation());
        if (found.isEmpty()) {
            return Outcome.refused(HotelRejection.RESERVATION_NOT_FOUND);
        }
        Reservation now = found.get();
        if (tags.isPresent()
                && !Preconditions.hold(tags.get(), Booking.of(now, state))
                && !Preconditions.hold(tags.get(), Booking.unbilled(now, state, BillView.NONE))) {
            return Outcome.refused(Preconditions.Refusal.PRECONDITION_FAILED);
        }
        Rebooking rebooking = new Rebooking(state, now, asked.wish(), LocalDate.EPOCH);
        Optional<Answer> refusal = rebooking.refusal(moment.timeNanos());
        if (refusal.isPresent()) {
            return Outcome.answered(refusal.get());
        }
        Folio.Target target = rebooking.target();
        long total = Tax.total(
                state.folio(now.id()).taxes(), target.nights(), target.stay().rooms());
        long difference = total - state.total(now);
        long moved = now.status().isPaid() ? difference : 0;
        refusal = asked.unexpected(state.money(now.id()), total).or(() -> unmovable(state, moved, moment));
        if (refusal.isPresent()) {
            return Outcome.answered(refusal.get());
        }
        if (moved <= 0) {
            return Outcome.logged(new StayEvent.ReservationChanged(this, target, total, difference));
        }
        return Outcome.logged(new StayEvent.ChangePaying(
                this, target, order(Movements.of(state, now).size(), moved, total, moment)));
    }

    /** The payment of {@code amount} for this change, which leads to {@code total}. */
    public Movement order(int number, long amount, long total, Moment moment) {
        return Movement.payment(
                number,
                payer(moment),
                amount,
                new Movement.Cause(fingerprint(), total),
                reservation().movement(number));
    }

    /** The reason why the guest cannot pay {@code amount}, or get it back if it is negative. */
    private Optional<Answer> unmovable(Hotels state, long amount, Moment moment) {
        Reservation.Id id = reservation();
        if (amount == 0) {
            return Optional.empty();
        }
        if (state.folio(id).movements().size() >= Folio.MOVEMENTS_MAX) {
            return Optional.of(Answer.rejected(HotelRejection.TOO_MANY_CHANGES));
        }
        if (amount < 0) {
            return state.isDisputed(id)
                    ? Optional.of(Answer.rejected(HotelRejection.CHARGE_DISPUTED))
                    : Optional.empty();
        }
        return unpayable(state, amount, moment);
    }

    /** The reason why the payment of {@code amount} cannot be ordered. */
    public Optional<Answer> unpayable(Hotels state, long amount, Moment moment) {
        Reservation.Id id = reservation();
        if (asked.accountId().isEmpty() && asked.returnUrl().isEmpty()) {
            String detail =
                    "the change costs " + state.money(id).format(amount) + " more: send account_id or return_url";
            return Optional.of(new Malformed(FieldType.INVALID_FIELD, "account_id", detail));
        }
        return Movements.refusal(state, id, payer(moment));
    }

    private TransferOrder.Party payer(Moment moment) {
        return Movements.located(new TransferOrder.Party(asked.accountId().orElse(""), partition), moment);
    }

    public Reservation.Online page() {
        return new Reservation.Online(0, ticket.token(), ticket.isStripe(), false);
    }

    private Optional<Movement> payment(Folio folio) {
        long fingerprint = fingerprint();
        return folio.movements().stream()
                .filter(one -> one.change().fingerprint() == fingerprint)
                .findFirst();
    }

    /** A hash of the request, never 0. A retry draws another ticket. */
    public long fingerprint() {
        Sink sink = new Sink(256);
        new ChangeReservation(asked, new PaymentSettings.Ticket("", "", false), 0, Optional.empty()).write(sink);
        return Hashes.sha256Of128(sink.toBytes()).high() | 1;
    }

    @Override
    public Optional<Answer> mismatch(Hotels state, Event<Hotels> first, Moment moment) {
        return first.cause(state) instanceof ChangeReservation cause && cause.asked.equals(asked)
                ? Optional.empty()
                : OnceCommand.super.mismatch(state, first, moment);
    }

    @Override
    public Key outcomeKey() {
        return new Movement.Cause(fingerprint(), 0).outcomeKey(reservation());
    }

    @Override
    public boolean isOpen(Hotels committed) {
        return payment(committed.folio(reservation()))
                .filter(one -> one.state() == Movement.State.ORDERED)
                .isPresent();
    }

    @Override
    public boolean isAwaited() {
        return true;
    }
}

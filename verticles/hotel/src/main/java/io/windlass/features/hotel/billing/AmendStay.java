package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.ChangeReservation;
import io.windlass.features.hotel.rules.Rebooking;
import io.windlass.features.hotel.rules.StayEvent;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Tender;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Changes the dates, rooms or guest of a reservation. If it costs more, the reservation stays as it is until the
 * difference is paid.
 *
 * @param isWaived whether the hotel waives the policy of the lines that it cancels
 */
@Message(value = 0x0621, format = 4)
public record AmendStay(ChangeReservation change, boolean isWaived) implements BillCommand, LastingCommand<Hotels> {
    @Override
    public Reservation.Id reservation() {
        return change.reservation();
    }

    @Override
    public boolean isOpening() {
        return true;
    }

    @Override
    public long touch(Hotels state) {
        return change.touch(state);
    }

    @Override
    public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
        return payment(bill)
                .filter(one -> one.payment().state() != Movement.State.ORDERED)
                .<Outcome<Hotels>>map(one -> Outcome.answered(outcome(state, bill, one)))
                .or(() -> change.recalled(state))
                .orElseGet(() -> decideFirst(state, now, bill, moment));
    }

    private Outcome<Hotels> decideFirst(Hotels state, Reservation now, Bill bill, Moment moment) {
        if (change.tags().isPresent() && !Preconditions.hold(change.tags().get(), Booking.of(now, state))) {
            return Outcome.refused(Preconditions.Refusal.PRECONDITION_FAILED);
        }
        LocalDate today = state.today(now.id(), moment.timeNanos());
        Rebooking rebooking = new Rebooking(state, now, change.asked().wish(), Amendment.firstOpen(bill, today));
        Optional<Answer> refusal = rebooking.refusal(moment.timeNanos());
        if (refusal.isPresent()) {
            return Outcome.answered(refusal.get());
        }
        Amendment next = Amendment.of(state, now, rebooking.target(), today, isWaived);
        long total = next.charges().total(bill.taxes());
        long difference = total - bill.total();
        Optional<Movement> payment = Optional.of(change.order(bill.movements(), difference, total, moment))
                .filter(any -> bill.isConfirmed() && difference > 0);
        if (next.charges().lines().size() > Charges.LINES_MAX || (payment.isPresent() && bill.isFull())) {
            return Outcome.refused(HotelRejection.TOO_MANY_CHANGES);
        }
        return change.asked()
                .unexpected(state.money(now.id()), total)
                .or(() -> payment.flatMap(any -> change.unpayable(state, difference, moment)))
                .<Outcome<Hotels>>map(Outcome::answered)
                .orElseGet(() -> Outcome.logged(
                        payment.isPresent()
                                ? new BillEvent.AmendmentPaying(this, next, payment.get())
                                : new BillEvent.StayAmended(this, next, total, difference)));
    }

    /** The answer for the change that {@code tender} is for. One that is neither pending nor refused was applied. */
    static Answer outcome(Hotels state, Bill bill, Tender tender) {
        Optional<Reservation.Online> page = bill.pending()
                .map(Bill.Proposal::change)
                .filter(one -> one.payment() == tender.number())
                .map(Folio.PendingChange::page);
        Movement payment =
                page.isPresent() ? tender.payment() : tender.payment().with(Movement.State.SUCCEEDED);
        return HotelDocuments.ChangedStay.paidBy(state, bill.id(), payment, page.orElse(Reservation.Online.NONE));
    }

    private Optional<Tender> payment(Bill bill) {
        long fingerprint = change.fingerprint();
        return bill.find(one -> one.payment().change().fingerprint() == fingerprint);
    }

    /** A payment that the bill has dropped had failed. */
    @Override
    public Optional<Answer> mismatch(Hotels state, Event<Hotels> first, Moment moment) {
        Optional<Answer> other = first.cause(state) instanceof AmendStay cause
                ? Optional.<Answer>of(Answer.rejected(change.idTaken()))
                        .filter(any -> !cause.change.asked().equals(change.asked()) || cause.isWaived != isWaived)
                : change.mismatch(state, first, moment);
        boolean isDropped = (first instanceof BillEvent.AmendmentPaying || first instanceof StayEvent.ChangePaying)
                && state.bills.find(reservation()).flatMap(this::payment).isEmpty();
        return other.isEmpty() && isDropped ? Optional.of(Answer.rejected(HotelRejection.CHANGE_NOT_PAID)) : other;
    }

    @Override
    public Key outcomeKey() {
        return change.outcomeKey();
    }

    @Override
    public boolean isOpen(Hotels committed) {
        return committed
                .bills
                .find(reservation())
                .flatMap(this::payment)
                .filter(one -> one.payment().state() == Movement.State.ORDERED)
                .isPresent();
    }

    @Override
    public boolean isAwaited() {
        return true;
    }
}

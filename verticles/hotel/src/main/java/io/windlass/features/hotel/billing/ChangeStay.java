package io.windlass.features.hotel.billing;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.features.hotel.rules.ChangeReservation;
import io.windlass.features.hotel.rules.OwnPrice;
import io.windlass.features.hotel.rules.Rebooking;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Booking;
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
import java.util.Optional;

/**
 * Changes the dates, rooms or guest of a reservation. If it costs more, the reservation stays as it is until the
 * difference is paid.
 *
 * @param byHotel the hotel's price; empty for a change by the guest
 */
@Message(value = 0x0649, format = 5)
public record ChangeStay(ChangeReservation change, Optional<OwnPrice> byHotel)
        implements BillCommand, LastingCommand<Hotels> {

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

        Rebooking rebooking =
                new Rebooking(state, state.rules(), now, change.asked().wish(), byHotel, moment.timeNanos());
        Optional<Answer> refusal = rebooking.refusal();
        if (refusal.isPresent()) {
            return Outcome.answered(refusal.get());
        }
        Amendment next = Amendment.of(state, now, rebooking, state.rules(), byHotel.isPresent());
        long total = next.charges().total(state.rules().taxAmounts(bill, next.charges()));
        long difference = bill.difference(total);
        long rise = bill.rise(total);
        Optional<Movement> payment = Optional.of(
                        change.order(bill.movements(), rise, new Movement.Cause(fingerprint(), total), moment))
                .filter(any -> bill.isConfirmed() && rise > 0);
        if (!next.fits(bill, total)) {
            return Outcome.refused(HotelRejection.TOO_MANY_CHANGES);
        }
        return change.asked()
                .unexpected(state.money(now.id()), total)
                .or(() -> payment.flatMap(any -> change.unpayable(state, rise, moment)))
                .<Outcome<Hotels>>map(Outcome::answered)
                .orElseGet(() -> Outcome.logged(
                        payment.isPresent()
                                ? new BillEvent.ChangeBilled(this, next, payment.get())
                                : new BillEvent.StayChanged(this, next, total, difference, bill.notRefunded(total))));
    }

    /** A hash of the request, never 0. A retry draws another ticket. */
    public long fingerprint() {
        Sink sink = new Sink(256);
        new ChangeReservation(change.asked(), PayBill.NO_TICKET, 0, Optional.empty()).write(sink);
        byHotel.flatMap(OwnPrice::rate).ifPresent(sink::text);
        byHotel.flatMap(OwnPrice::freeUpgrade).map(String::valueOf).ifPresent(sink::text);
        return Hashes.sha256Of128(sink.toBytes()).high() | 1;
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
        long fingerprint = fingerprint();
        return bill.find(one -> one.payment().change().fingerprint() == fingerprint);
    }

    /** A payment that the bill has dropped had failed. */
    @Override
    public Optional<Answer> mismatch(Hotels state, Event<Hotels> first, Moment moment) {
        Event<Hotels> event = state.older.asToday(first);
        if (!(event.cause(state) instanceof ChangeStay cause)
                || !cause.change.asked().equals(change.asked())
                || !cause.byHotel.equals(byHotel)) {
            return Optional.of(Answer.rejected(change.idTaken()));
        }
        boolean isDropped = event instanceof BillEvent.ChangeBilled
                && state.reservations
                        .find(reservation())
                        .map(state::bill)
                        .flatMap(this::payment)
                        .isEmpty();
        return isDropped ? Optional.of(Answer.rejected(HotelRejection.CHANGE_NOT_PAID)) : Optional.empty();
    }

    @Override
    public Key outcomeKey() {
        return new Movement.Cause(fingerprint(), 0).outcomeKey(reservation());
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

package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Giving;
import io.windlass.features.hotel.state.Reservation.Money;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.List;
import java.util.Optional;

/**
 * Cancels a reservation: releases its rooms and refunds by its terms.
 *
 * @param reason free text, may be empty
 * @param isDryRun whether to compute the refund without cancelling
 * @param terms the refund deadlines, earliest first
 */
@Message(value = 0x0609, format = 2)
public record CancelReservation(Reservation.Id id, String reason, boolean isDryRun, List<Terms> terms)
        implements HotelCommand, LastingCommand<Hotels> {
    private static final int PERCENT = 100;

    /** The percentage that is refunded before a deadline. */
    public record Terms(long untilNanos, int percent) {
        /** The terms of a cancellation by the hotel. */
        public static final List<Terms> OF_HOTEL = List.of(new Terms(Long.MAX_VALUE, PERCENT));
    }

    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        if (state.bills.contains(id)) {
            return Outcome.answered(Bill.CHANGING_FORMAT);
        }
        Optional<Reservation> found = state.reservations.find(id);
        if (found.isEmpty()) {
            return Outcome.refused(HotelRejection.RESERVATION_NOT_FOUND);
        }
        Reservation now = found.get();
        Folio folio = state.folio(id);
        if (now.status() == Status.CANCELLED) {
            return folio.hasMovements() ? repeated(now, folio, state) : repeated(now, state);
        }
        if (now.status().isPaid() && now.status() != Status.PAID && !terms.equals(Terms.OF_HOTEL)) {
            return Outcome.answered(HotelRejection.wrongStatus(now.status()));
        }
        if ((now.status() == Status.PENDING && !now.isOnline()) || folio.isPaying()) {
            return Outcome.refused(HotelRejection.PAYMENT_PENDING);
        }
        if (now.hasExpired(moment.timeNanos())) {
            return Outcome.refused(HotelRejection.DRAFT_EXPIRED);
        }
        long refund = now.status().isPaid() ? refund(state.total(now), moment) : 0;
        if (refund > 0 && state.isDisputed(id)) {
            return Outcome.refused(HotelRejection.CHARGE_DISPUTED);
        }
        return isDryRun ? told(state, now.status(), refund) : cancelled(state, now, refund);
    }

    /** Cancels unless the channel that carries the refund is full. */
    private Outcome<Hotels> cancelled(Hotels state, Reservation now, long refund) {
        TransferOrder.Party payer = now.isOnline()
                ? now.account()
                : state.hotels.find(id.hotelId()).orElseThrow().account();
        int place = state.whereabouts.of(id.tenant(), payer);
        Optional<Unavailable> refusal = now.isOnline()
                ? PaymentOrder.refusal(state.channels(), place)
                : TransferOrder.refusal(state.channels(), place);
        return refusal.<Outcome<Hotels>>map(Outcome::answered)
                .orElseGet(() -> Outcome.logged(
                        state.folio(id).hasMovements()
                                ? new StayEvent.CancelledInParts(this, refund)
                                : new ReservationCancelled(this, refund)));
    }

    /** Like the other {@code repeated}, for a reservation with movements. */
    private Outcome<Hotels> repeated(Reservation now, Folio folio, Hotels state) {
        if (!isDryRun && (folio.isCancelling() || folio.cancellation().findAny().isEmpty())) {
            return new Outcome.Recalled<>(now.money().cancelled());
        }
        return !isDryRun && folio.cancellation().anyMatch(Movement::isStuck)
                ? cancelled(state, now, folio.refunded().amount())
                : Outcome.answered(Answer.done(HotelDocuments.Cancellation.of(state, id, folio.refunded())));
    }

    /** The first answer again; a refund that was refused is tried once more. */
    private Outcome<Hotels> repeated(Reservation now, Hotels state) {
        Money money = now.money();
        if (isDryRun || money.giving() == Giving.DONE) {
            return told(state, Status.CANCELLED, money.refund());
        }
        return money.giving() == Giving.REFUSED
                ? cancelled(state, now, money.refund())
                : new Outcome.Recalled<>(money.cancelled());
    }

    private Outcome<Hotels> told(Hotels state, Status status, long refund) {
        return Outcome.answered(Answer.done(HotelDocuments.Cancellation.of(state, id, status, refund)));
    }

    private long refund(long total, Moment moment) {
        long percent = terms.stream()
                .filter(one -> moment.timeNanos() < one.untilNanos())
                .findFirst()
                .map(Terms::percent)
                .orElse(0);
        return Charges.share(total, percent);
    }

    /** The reason of the first cancellation stands. */
    @Override
    public Optional<Answer> mismatch(Hotels state, Event<Hotels> first, Moment moment) {
        return Optional.empty();
    }

    @Override
    public Key outcomeKey() {
        return outcomeKey(id);
    }

    /** The key of a cancellation's outcome, distinct from that of the payment. */
    static Key outcomeKey(Reservation.Id id) {
        return Key.of(id.hash(), id.hash());
    }

    @Override
    public boolean isOpen(Hotels committed) {
        return committed.folio(id).isCancelling()
                || committed
                        .reservations
                        .find(id)
                        .filter(one -> one.money().giving() == Giving.OPEN)
                        .isPresent();
    }

    @Override
    public boolean isAwaited() {
        return true;
    }
}

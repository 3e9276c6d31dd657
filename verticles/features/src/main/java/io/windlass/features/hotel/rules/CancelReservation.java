package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Aftermath;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Giving;
import io.windlass.features.hotel.state.Reservation.Money;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.payment.rules.PaymentOrder;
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
public record CancelReservation(
        Reservation.Id id, String reason, boolean isDryRun, List<Terms> terms)
        implements HotelCommand, LastingCommand<Hotels> {
    private static final int PERCENT = 100;

    /** The percentage that is refunded before a deadline. */
    public record Terms(long untilNanos, int percent) {}

    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        Optional<Reservation> found = state.reservations.find(id);
        if (found.isEmpty()) {
            return Outcome.refused(HotelRejection.RESERVATION_NOT_FOUND);
        }
        Reservation now = found.get();
        if (now.status() == Status.CANCELLED) {
            return repeated(now, state);
        }
        if (now.status() == Status.PENDING && !now.isOnline()) {
            return Outcome.refused(HotelRejection.PAYMENT_PENDING);
        }
        boolean isLate = now.heldUntilNanos() <= moment.timeNanos();
        if (now.status() == Status.EXPIRED || (now.status() == Status.DRAFT && isLate)) {
            return Outcome.refused(HotelRejection.DRAFT_EXPIRED);
        }
        long refund = now.status() == Status.PAID ? refund(now, moment) : 0;
        if (refund > 0 && state.aftermath(id).charge() == Aftermath.ChargeStatus.DISPUTED) {
            return Outcome.refused(HotelRejection.CHARGE_DISPUTED);
        }
        return isDryRun ? told(state, now.status(), refund) : cancelled(state, now, refund);
    }

    /** Cancels unless the channel that carries the refund is full. */
    private Outcome<Hotels> cancelled(Hotels state, Reservation now, long refund) {
        int place = state.hotels.find(id.hotelId()).orElseThrow().accountPartition();
        Optional<Unavailable> refusal =
                now.isOnline()
                        ? PaymentOrder.refusal(state.channels(), now.money().partition())
                        : TransferOrder.refusal(state.channels(), place);
        return refusal.<Outcome<Hotels>>map(Outcome::answered)
                .orElseGet(() -> Outcome.logged(new ReservationCancelled(this, refund)));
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
        return Outcome.answered(
                Answer.done(HotelDocuments.Cancellation.of(state, id, status, refund)));
    }

    private long refund(Reservation now, Moment moment) {
        long percent =
                terms.stream()
                        .filter(one -> moment.timeNanos() < one.untilNanos())
                        .findFirst()
                        .map(Terms::percent)
                        .orElse(0);
        return now.total() / PERCENT * percent + now.total() % PERCENT * percent / PERCENT;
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
        return committed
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

package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Giving;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.TransferOutcome;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/**
 * The money of a payment or a refund has moved, or was refused. A draft whose payment was refused
 * can be paid again until its time is over.
 *
 * @param isRefund whether it was a refund
 * @param amount minor units
 * @param attempt the number of the transfer within the reservation
 */
@Message(value = 0x0689, format = 2)
public record ReservationSettled(SettleReservation cause, boolean isRefund, long amount, int attempt)
        implements HotelEvent, EndingEvent<Hotels> {
    @Override
    public void evolve(Hotels state, Moment moment) {
        state.channels().receive(cause.arrival());
        Reservation now = state.reservations.find(cause.id()).orElseThrow();
        boolean isDone = cause.outcome().rejection().isEmpty();
        if (isRefund) {
            Giving giving = isDone ? Giving.DONE : Giving.REFUSED;
            state.put(now.with(Status.CANCELLED, now.money().given(giving)), moment);
            if (isDone) {
                state.aftermath(now.id()).refunded(state, moment);
            }
        } else if (isDone) {
            state.put(now.with(Status.PAID, now.money().paidAt(moment.sequence())), moment);
        } else {
            state.put(now.with(Status.DRAFT, now.money()), moment);
        }
    }

    /** The answer to the waiting request. */
    @Override
    public Answer answer(Hotels state, Moment moment) {
        Denomination money = state.money(cause.id());
        String shown = money.format(amount);
        Optional<Rejection> no = cause.outcome().rejection();
        if (no.isPresent()) {
            return refused(no.get(), money, shown);
        }
        return isRefund
                ? Answer.done(new HotelDocuments.Cancellation(cause.id(), Status.CANCELLED, shown))
                : Answer.created(HotelDocuments.payment(cause.id(), Status.PAID, shown, attempt, moment.position()));
    }

    private Answer refused(Rejection why, Denomination money, String shown) {
        TransferOutcome outcome = cause.outcome();
        return Answer.rejected(why, out -> {
            out.text("reservation_id", cause.id().reservationId());
            out.text("transaction_id", cause.id().transaction(attempt));
            out.text("available", money.format(outcome.available()));
            out.text("requested", shown);
        });
    }

    @Override
    public Key outcomeKey() {
        return isRefund ? CancelReservation.outcomeKey(cause.id()) : PayReservation.outcomeKey(cause.id());
    }
}

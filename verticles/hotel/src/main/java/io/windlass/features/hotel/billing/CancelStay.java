package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.state.Aftermath;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.hotel.state.Tender;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Frees the rooms of a reservation, and forgives what its lines allow. The hotel forgives all, also after the guest has
 * cancelled. A repetition retries refused refunds.
 */
@Message(value = 0x0624, format = 4)
public record CancelStay(Reservation.Id reservation, String user, boolean isByHotel, String reason, boolean isDryRun)
        implements BillCommand {
    @Override
    public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
        boolean isCancelled = now.status() == Status.CANCELLED;
        if (now.hasExpired(moment.timeNanos())) {
            return Outcome.refused(HotelRejection.DRAFT_EXPIRED);
        }
        if (now.status().isPaid() && now.status() != Status.PAID && !isByHotel) {
            return Outcome.answered(HotelRejection.wrongStatus(now.status()));
        }
        LocalDate today = state.today(reservation, moment.timeNanos());
        LocalDate firstOpen =
                bill.firstOpen(state.rules().firstOpen(state.hotel(reservation), now, moment.timeNanos()));
        long byPolicy = bill.isConfirmed() ? state.rules().refundable(bill, firstOpen, today) : bill.total();
        long credit = isByHotel ? bill.total() : isCancelled ? bill.forgiven() : byPolicy;
        if (!isDryRun && (!isCancelled || credit > bill.forgiven() || bill.has(Tender::isStuck))) {
            return Outcome.logged(new BillEvent.StayCancelled(this, credit, firstOpen));
        }
        return Outcome.answered(new Answer.Accepted(
                isCancelled && bill.has(Tender::isAsked) ? Answer.Success.PENDING : Answer.Success.DONE,
                new HotelDocuments.Cancellation(
                        reservation,
                        now.status(),
                        state.money(reservation).format(bill.refund(credit)),
                        Optional.of(bill.refundStatus())
                                .filter(status -> isCancelled && status != Aftermath.RefundStatus.SUCCEEDED))));
    }
}

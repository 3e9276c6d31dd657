package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The checks that payments from an account and by card share. */
final class Payable {
    private Payable() {}

    /** The outcome if the reservation is paid, being paid or not payable; otherwise empty. */
    static Optional<Outcome<Hotels>> outcome(Hotels state, Reservation.Id id, Moment moment) {
        if (state.bills.contains(id)) {
            return Optional.of(Outcome.answered(Bill.CHANGING_FORMAT));
        }
        Optional<Reservation> found = state.reservations.find(id);
        if (found.isEmpty()) {
            return refused(HotelRejection.RESERVATION_NOT_FOUND);
        }
        Reservation now = found.get();
        boolean isGiven = now.status().isPaid() && (now.money().attempts() == 0 || state.total(now) == 0);
        if (now.hasPage()) {
            return Optional.of(Outcome.answered(OnlineSettled.waiting(state, now, moment)));
        }
        if (now.status() == Status.PENDING || isGiven) {
            return Optional.of(new Outcome.Recalled<>(now.money().paid()));
        }
        if (now.status().isPaid()) {
            return Optional.of(Outcome.answered(Answer.done(HotelDocuments.paid(now, state, moment))));
        }
        if (now.status() == Status.CANCELLED) {
            return refused(HotelRejection.ALREADY_CANCELLED);
        }
        return now.hasExpired(moment.timeNanos()) ? refused(HotelRejection.DRAFT_EXPIRED) : Optional.empty();
    }

    private static Optional<Outcome<Hotels>> refused(HotelRejection why) {
        return Optional.of(Outcome.refused(why));
    }

    /** Whether an answer of the wallet or the payment system is outstanding. */
    static boolean isOpen(Hotels committed, Reservation.Id id) {
        return committed
                .reservations
                .find(id)
                .filter(one -> one.status() == Status.PENDING && !one.hasPage())
                .isPresent();
    }
}

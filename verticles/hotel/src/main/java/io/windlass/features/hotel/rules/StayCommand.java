package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Commands about a paid reservation. */
public sealed interface StayCommand extends HotelCommand {
    /** Records that a guest has arrived, has left, or has not come. */
    @Message(value = 0x0616, format = 3)
    record NoteAttendance(Reservation.Id id, Reservation.Status status) implements StayCommand {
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
            if (now.status() == status) {
                return Outcome.answered(Answer.done(new HotelDocuments.Attendance(id, status)));
            }
            if (now.status() != (status == Status.CHECKED_OUT ? Status.CHECKED_IN : Status.PAID)) {
                return Outcome.answered(HotelRejection.wrongStatus(now.status()));
            }
            LocalDate today = state.today(id, moment.timeNanos());
            if (today.isBefore(now.stay().checkIn())) {
                return Outcome.refused(HotelRejection.STAY_NOT_BEGUN);
            }
            if (status == Status.CHECKED_IN && today.isAfter(now.stay().checkOut())) {
                return Outcome.refused(HotelRejection.STAY_ENDED);
            }
            return state.folio(id).isPaying()
                    ? Outcome.refused(HotelRejection.PAYMENT_PENDING)
                    : Outcome.logged(new StayEvent.AttendanceNoted(this));
        }
    }

    /** Makes the card money of an ended stay payable. Sent by the node, perhaps more than once. */
    @Message(value = 0x0617, format = 3)
    record ReleaseCardMoney(Reservation.Id id) implements StayCommand {
        @Override
        public Outcome<Hotels> decide(Hotels state, Moment moment) {
            Folio folio = state.folio(id);
            long dueNanos = state.reservations
                    .find(id)
                    .map(now -> Math.min(now.releaseNanos(), folio.schedule().releaseNanos()))
                    .orElse(Retry.NEVER);
            return dueNanos <= moment.timeNanos() && !folio.isPaying()
                    ? Outcome.logged(new StayEvent.CardMoneyReleased(this))
                    : Outcome.answered(Answer.done());
        }
    }

    /**
     * Retries the refunds that the wallet has refused. Sent by the node, perhaps more than once.
     */
    @Message(value = 0x0618, format = 3)
    record RetryOpenRefunds(Reservation.Id id) implements StayCommand {
        @Override
        public Outcome<Hotels> decide(Hotels state, Moment moment) {
            return state.folio(id).schedule().retryNanos() <= moment.timeNanos()
                    ? Outcome.logged(new StayEvent.OpenRefundsRetried(this))
                    : Outcome.answered(Answer.done());
        }
    }

    /**
     * Repeats all refused refunds of a reservation.
     *
     * @param account gets those that the wallet has refused; its partition is 0 for the hotel's own
     */
    @Message(value = 0x0619, format = 3)
    record RepeatRefunds(Reservation.Id id, Optional<TransferOrder.Party> account) implements StayCommand {
        @Override
        public Outcome<Hotels> decide(Hotels state, Moment moment) {
            if (state.bills.contains(id)) {
                return Outcome.answered(Bill.CHANGING_FORMAT);
            }
            Optional<Reservation> found = state.reservations.find(id);
            if (found.isEmpty()) {
                return Outcome.refused(HotelRejection.RESERVATION_NOT_FOUND);
            }
            if (account.filter(one -> one.accountId().equals(id.hotelId().account()))
                    .isPresent()) {
                return Outcome.answered(HotelDocuments.ownAccount());
            }
            Reservation now = found.get();
            if (now.money().giving() == Reservation.Giving.OPEN
                    || state.folio(id).has(Movement.State.ORDERED)) {
                return Outcome.refused(HotelRejection.PAYMENT_PENDING);
            }
            List<Movement> stuck =
                    Movements.of(state, now).stream().filter(Movement::isStuck).toList();
            if (stuck.isEmpty()) {
                return Outcome.answered(Answer.done(
                        new HotelDocuments.RepeatedRefund(id, state.money(id).format(0))));
            }
            if (account.isPresent() && stuck.stream().allMatch(Movement::isByCard)) {
                return Outcome.answered(new Malformed(
                        FieldType.INVALID_FIELD,
                        "account_id",
                        "a refund by card goes to the card: leave out account_id"));
            }
            if (stuck.stream().anyMatch(Movement::isByCard) && state.isDisputed(id)) {
                return Outcome.refused(HotelRejection.CHARGE_DISPUTED);
            }
            return Outcome.logged(new StayEvent.RefundsRepeated(
                    this,
                    stuck.stream().mapToLong(one -> one.progress().moved()).sum()));
        }
    }
}

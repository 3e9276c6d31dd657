package io.windlass.features.hotel.legacy;

import io.windlass.features.hotel.rules.ChangeReservation;
import io.windlass.features.hotel.state.Folio;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.DeferringEvent;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Events of reservations that format 3 adds. */
public sealed interface StayEvent extends OlderEvent {

    /**
     * The end of a card payment was ordered. The account pays when the payment system has reported
     * it, so a card that is charged meanwhile pays alone.
     */
    @Message(value = 0x0696, format = 3)
    record CardWithdrawn(PayFromWallet cause, long total) implements StayEvent {
        @Override
        public void evolve(Hotels state, Moment moment) {
            PayReservation pay = cause.pay();
            Reservation now = state.reservations.find(pay.id()).orElseThrow();
            int attempt = now.money().online().attempt();
            OlderRows.put(
                    state,
                    now.with(now.status(), OlderRows.opened(now.money().paidAt(moment.sequence()), false)),
                    moment);
            state.folios.put(Folios.with(
                    Folios.of(state, pay.id()),
                    new Folio.Successor(attempt, new TransferOrder.Party(pay.accountId(), pay.partition()))));
            PaymentOrder.withdraw(
                    state.channels(),
                    moment,
                    state.whereabouts.ofPayments(pay.id().tenant(), now.money().partition()),
                    new PaymentOrder.Id(pay.id().tenant(), pay.id().transaction(attempt)));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            Reservation.Id id = cause.pay().id();
            return new Answer.Accepted(
                    Answer.Success.PENDING,
                    HotelDocuments.payment(
                            id, Reservation.Status.PENDING, state.money(id).format(total), 0, moment.position()));
        }
    }

    /** A guest has arrived, has left, or has not come. */
    @Message(value = 0x0697, format = 3)
    record AttendanceNoted(StayCommand.NoteAttendance cause) implements StayEvent {
        @Override
        public void evolve(Hotels state, Moment moment) {
            FolioEditor.edit(state, cause.id(), moment, editor -> editor.note(cause.status()));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return Answer.done(new HotelDocuments.Attendance(cause.id(), cause.status()));
        }
    }

    /** The release of the hotel's card money was ordered. */
    @Message(value = 0x0698, format = 3)
    record CardMoneyReleased(StayCommand.ReleaseCardMoney cause) implements StayEvent {
        @Override
        public void evolve(Hotels state, Moment moment) {
            FolioEditor.edit(state, cause.id(), moment, FolioEditor::release);
        }
    }

    /** The refunds that the wallet has refused were ordered again. */
    @Message(value = 0x0699, format = 3)
    record OpenRefundsRetried(StayCommand.RetryOpenRefunds cause) implements StayEvent {
        @Override
        public void evolve(Hotels state, Moment moment) {
            FolioEditor.edit(
                    state, cause.id(), moment, editor -> editor.repeat(one -> !one.isByCard(), Optional.empty()));
        }
    }

    /** All refused refunds were ordered again; they add up to {@code amount} minor units. */
    @Message(value = 0x069A, format = 3)
    record RefundsRepeated(StayCommand.RepeatRefunds cause, long amount) implements StayEvent {
        @Override
        public void evolve(Hotels state, Moment moment) {
            FolioEditor.edit(state, cause.id(), moment, editor -> editor.repeat(one -> true, cause.account()));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return new Answer.Accepted(
                    Answer.Success.PENDING,
                    new HotelDocuments.RepeatedRefund(
                            cause.id(), state.money(cause.id()).format(amount)));
        }
    }

    /**
     * A reservation with movements was cancelled. A further event of this kind retries its refused
     * refunds.
     */
    @Message(value = 0x069B, format = 3)
    record CancelledInParts(CancelReservation cause, long refund) implements StayEvent {
        @Override
        public void evolve(Hotels state, Moment moment) {
            FolioEditor.edit(state, cause.id(), moment, editor -> editor.cancel(refund));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return new ReservationCancelled(cause, refund).answer(state, moment);
        }
    }

    /**
     * A reservation changed, and had nothing to pay. The answer waits for the refund.
     *
     * @param difference the rise of the total in minor units; positive only for a draft
     */
    @Message(value = 0x069C, format = 3)
    record ReservationChanged(ChangeReservation cause, Folio.Target target, long total, long difference)
            implements StayEvent, DeferringEvent<Hotels> {

        @Override
        public void evolve(Hotels state, Moment moment) {
            state.changes.add(cause, moment);
            FolioEditor.edit(state, cause.reservation(), moment, editor -> editor.change(target, -difference));
        }

        @Override
        public BooleanSupplier awaited(Hotels committed, Moment moment) {
            return () -> !Folios.has(Folios.of(committed, cause.reservation()), Movement.State.ORDERED);
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return HotelDocuments.ChangedStay.free(state, cause.reservation(), total, difference, 0);
        }
    }

    /** The payment for a change was ordered, and its further rooms are held. */
    @Message(value = 0x069D, format = 3)
    record ChangePaying(ChangeReservation cause, Folio.Target target, Movement payment) implements StayEvent {

        @Override
        public void evolve(Hotels state, Moment moment) {
            state.changes.add(cause, moment);
            FolioEditor.edit(state, cause.reservation(), moment, editor -> editor.charge(cause, target, payment));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return HotelDocuments.ChangedStay.paidBy(state, cause.reservation(), payment, cause.page());
        }
    }
}

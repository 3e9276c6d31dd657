package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.DraftedWithTaxes;
import io.windlass.features.hotel.rules.Movements;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.Credit;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.hotel.state.Tender;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.DeferringEvent;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The events of requests about a stay. Amounts are minor units. */
public sealed interface BillEvent extends RecordEvent<Hotels>, ComputedEvent<Hotels> {
    /** An event whose answer waits for the refunds and statements that it has ordered. */
    sealed interface Ordering extends BillEvent, DeferringEvent<Hotels> {
        @Override
        BillCommand cause();

        @Override
        default BooleanSupplier awaited(Hotels committed, Moment moment) {
            return () -> committed
                    .bills
                    .find(cause().reservation())
                    .filter(bill -> bill.has(Tender::isAsked))
                    .isEmpty();
        }
    }

    /** Rooms are held for an end user. */
    @Message(value = 0x06A2, format = 4)
    record DraftedForUser(String user, DraftedWithTaxes taxed) implements BillEvent {
        @Override
        public DraftForUser cause() {
            return new DraftForUser(
                    taxed.drafted().key().orElseThrow(), user, taxed.drafted().draft());
        }

        @Override
        public void compute(Hotels state, Moment moment) {
            taxed.evolve(state, moment);
            BillEditor.edit(state, taxed.drafted().id(state, moment), moment, editor -> editor.own(user));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return taxed.answer(state, moment);
        }
    }

    /** A payment was ordered. {@code attempt} is 0 for a free stay, and for an account that replaces a card. */
    @Message(value = 0x06A5, format = 4)
    record BillPaying(PayBill cause, long total, int attempt) implements BillEvent {
        @Override
        public void compute(Hotels state, Moment moment) {
            TransferOrder.Party payer = Movements.located(cause.payer(), moment);
            BillEditor.edit(
                    state,
                    cause.reservation(),
                    moment,
                    editor -> editor.pay(payer, cause.returnUrl(), cause.ticket(), moment.sequence()));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            Reservation.Id id = cause.reservation();
            String shown = state.money(id).format(total);
            if (total == 0) {
                return Answer.created(HotelDocuments.payment(id, Status.PAID, shown, 0, moment.position()));
            }
            String page = state.page(PayBill.page(attempt, cause.ticket()));
            return new Answer.Accepted(
                    Answer.Success.PENDING,
                    cause.isByCard()
                            ? HotelDocuments.online(id, Status.PENDING, shown, attempt, page, moment.position())
                                    .opened(true)
                            : HotelDocuments.payment(id, Status.PENDING, shown, attempt, moment.position()));
        }
    }

    /** A stay changed, and had nothing to pay. */
    @Message(value = 0x06C9, format = 5)
    record StayChanged(ChangeStay cause, Amendment next, long total, long difference, long notRefunded)
            implements Ordering {

        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(
                    state, cause.reservation(), moment, editor -> editor.amend(cause.change(), next, Optional.empty()));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return HotelDocuments.ChangedStay.free(state, cause.reservation(), total, difference, notRefunded);
        }
    }

    /** The payment for a change was ordered, and its further rooms are held. */
    @Message(value = 0x06CA, format = 5)
    record ChangeBilled(ChangeStay cause, Amendment next, Movement payment) implements BillEvent {

        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(
                    state,
                    cause.reservation(),
                    moment,
                    editor -> editor.amend(cause.change(), next, Optional.of(payment)));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return HotelDocuments.ChangedStay.paidBy(
                    state, cause.reservation(), payment, cause.change().page());
        }
    }

    /** A stay is cancelled from the night {@code firstOpen} on, and {@code credit} of its total is forgiven. */
    @Message(value = 0x06AE, format = 4)
    record StayCancelled(CancelStay cause, long credit, LocalDate firstOpen) implements Ordering {
        @Override
        public void compute(Hotels state, Moment moment) {
            String by = cause.isByHotel() ? "hotel" : "guest";
            BillEditor.edit(
                    state, cause.reservation(), moment, editor -> editor.cancel(by, cause.reason(), credit, firstOpen));
        }
    }

    /** A guest has arrived, has left, or has not come. */
    @Message(value = 0x06B1, format = 4)
    record StayAttended(BillCommand.AttendStay cause, LocalDate today) implements BillEvent {
        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(state, cause.reservation(), moment, editor -> editor.note(cause.status(), today));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return Answer.done(new HotelDocuments.Attendance(cause.reservation(), cause.status()));
        }
    }

    /** Statements about the cards of a stay were ordered. */
    @Message(value = 0x06B4, format = 4)
    record CardsChecked(BillCommand.CheckCards cause) implements Ordering {
        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(state, cause.reservation(), moment, BillEditor::ask);
        }
    }

    /** The refused refunds were ordered again. */
    @Message(value = 0x06B7, format = 4)
    record RefundsReordered(BillCommand.RefundAgain cause, long amount) implements BillEvent {
        @Override
        public void compute(Hotels state, Moment moment) {
            Optional<TransferOrder.Party> account = cause.account().map(to -> Movements.located(to, moment));
            BillEditor.edit(state, cause.reservation(), moment, editor -> editor.repeatRefunds(account));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            Reservation.Id id = cause.reservation();
            return new Answer.Accepted(
                    amount == 0 ? Answer.Success.DONE : Answer.Success.PENDING,
                    new HotelDocuments.RepeatedRefund(id, state.money(id).format(amount)));
        }
    }

    /** The scheduled work of a bill was done. */
    @Message(value = 0x06BA, format = 4)
    record BillTended(BillCommand.TendBill cause) implements BillEvent {
        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(state, cause.reservation(), moment, BillEditor::tend);
        }
    }

    /** A reservation no longer names its guest. */
    @Message(value = 0x06BD, format = 4)
    record GuestErased(BillCommand.EraseGuest cause, Status status) implements BillEvent {
        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(state, cause.reservation(), moment, BillEditor::eraseGuest);
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return Answer.done(new HotelDocuments.Attendance(cause.reservation(), status));
        }
    }

    /** The next payments of a stay have a rate of commission. */
    @Message(value = 0x06C8, format = 5)
    record CommissionSet(BillCommand.SetCommission cause) implements BillEvent {
        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(state, cause.reservation(), moment, editor -> editor.setCommission(cause.rate()));
        }
    }

    /** The guest owes nothing. */
    @Message(value = 0x06CB, format = 5)
    record DebtWaived(BillCommand.WaiveDebt cause) implements BillEvent {
        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(state, cause.reservation(), moment, BillEditor::waiveDebt);
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return Answer.done(Booking.of(state.reservations.get(cause.reservation()), state));
        }
    }

    /** A stay has a credit. */
    @Message(value = 0x06CD, format = Bill.FORMAT)
    record CreditGiven(CreditCommand.GiveCredit cause, Credit credit) implements Ordering {
        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(state, cause.reservation(), moment, editor -> editor.give(credit));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return Answer.created(Booking.of(state.reservations.get(cause.reservation()), state));
        }
    }

    /** A credit no longer counts. */
    @Message(value = 0x06CE, format = Bill.FORMAT)
    record CreditVoided(CreditCommand.VoidCredit cause) implements BillEvent {
        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(state, cause.reservation(), moment, editor -> editor.voidCredit(cause.creditId()));
        }

        @Override
        public Answer answer(Hotels state, Moment moment) {
            return Answer.done(Booking.of(state.reservations.get(cause.reservation()), state));
        }
    }

    /** The refunds to an account wait for the desk. */
    @Message(value = 0x06CF, format = Bill.FORMAT)
    record CashNoted(BillCommand.NoteCash cause) implements BillEvent {
        @Override
        public void compute(Hotels state, Moment moment) {
            BillEditor.edit(state, cause.reservation(), moment, editor -> editor.addCash(cause.accountId()));
        }
    }
}

package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.Movements;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Charges;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelHolders;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Reservation.Status;
import io.windlass.features.hotel.state.RoomType;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.hotel.state.Tender;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.time.LocalDate;
import java.util.Optional;

/** A command about one reservation and its bill. */
public sealed interface BillCommand extends RecordCommand<Hotels>
        permits PayBill,
                CreditCommand,
                BillCommand.NoteCash,
                ChangeStay,
                BillCommand.SetCommission,
                CancelStay,
                BillCommand.AttendStay,
                BillCommand.CheckCards,
                BillCommand.RefundAgain,
                BillCommand.TendBill,
                BillCommand.WaiveDebt,
                BillCommand.EraseGuest {
    Reservation.Id reservation();

    /** The end user who sends it; empty for a key. */
    default String user() {
        return "";
    }

    /** Decides for a reservation that exists, and that the sender may reach. */
    Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment);

    @Override
    default boolean isFreeing() {
        return !isOpening();
    }

    /** A stay that was admitted can be paid and changed after new drafts have stopped. */
    @Override
    default Growth growth(Hotels state) {
        return isOpening() ? Growth.CHANGE : Growth.NONE;
    }

    @Override
    default Optional<Holder> holder(Hotels state) {
        return state.reservations.contains(reservation())
                ? HotelHolders.of(reservation().hotelId())
                : Holder.of(chargedTenant());
    }

    @Override
    default Outcome<Hotels> decide(Hotels state, Moment moment) {
        Optional<Reservation> found = state.reservations.find(reservation());
        Optional<Bill> bill = found.map(state::bill).filter(one -> one.isOpenTo(user()));
        if (bill.isEmpty()) {
            return Outcome.refused(HotelRejection.RESERVATION_NOT_FOUND);
        }
        Reservation now = found.get();
        return state.older
                .refusal(this, now, bill.get(), moment)
                .orElseGet(() -> decideOn(state, now, bill.get(), moment));
    }

    /** Records that a guest has arrived, also after a no-show or a check-out, has left, or has not come. */
    @Message(value = 0x0627, format = 4)
    record AttendStay(Reservation.Id reservation, Status status) implements BillCommand {
        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            Status from = bill.asPaid(now).status();
            if (from == status) {
                return Outcome.answered(Answer.done(new HotelDocuments.Attendance(reservation, status)));
            }
            boolean isAllowed = switch (status) {
                case CHECKED_IN -> from.isPaid();
                case CHECKED_OUT -> from == Status.CHECKED_IN;
                default -> from == Status.PAID;
            };
            if (!isAllowed) {
                return Outcome.answered(HotelRejection.wrongStatus(now.status()));
            }
            LocalDate today = state.today(reservation, moment.timeNanos());
            if (today.isBefore(now.stay().checkIn())) {
                return Outcome.refused(HotelRejection.STAY_NOT_BEGUN);
            }
            // A guest who leaves before the morning has used the night.
            LocalDate firstOpen = status == Status.CHECKED_OUT
                    ? today
                    : state.rules().tonight(state.hotel(reservation), moment.timeNanos());
            Optional<HotelRejection> refusal =
                    status == Status.CHECKED_IN ? ofArrival(state, now, bill, today, firstOpen) : Optional.empty();
            // A guest whose check-out was a mistake has slept the nights since.
            LocalDate first = from == Status.CHECKED_OUT ? bill.charges().firstFreed(firstOpen) : firstOpen;
            return refusal.map(Outcome::<Hotels>refused)
                    .orElseGet(() -> Outcome.logged(new BillEvent.StayAttended(this, first)));
        }

        private Optional<HotelRejection> ofArrival(
                Hotels state, Reservation now, Bill bill, LocalDate today, LocalDate tonight) {
            Stay stay = now.stay();
            if (today.isAfter(stay.checkOut())) {
                return Optional.of(HotelRejection.STAY_ENDED);
            }
            if (bill.has(one -> one.isTest() && one.isAsked())) {
                return Optional.of(HotelRejection.PAYMENT_PENDING);
            }
            if (bill.due() > 0
                    && bill.has(one -> one.standing().mode() == PaymentOutcome.Mode.VOID
                            && one.payment().state() != Movement.State.FAILED)) {
                return Optional.of(HotelRejection.PAID_WITH_TEST_MONEY);
            }
            Charges wanted = bill.charges().holding(true, tonight);
            boolean isResold = wanted.lines().stream()
                    .filter(line -> wanted.held(line.night()) > bill.charges().held(line.night()))
                    .anyMatch(line -> {
                        RoomType type = state.roomTypes.get(
                                new RoomType.Id(reservation.tenant(), stay.hotelId(), line.roomType()));
                        return state.offer(state.hotel(reservation), type, line.date())
                                        .left()
                                < wanted.held(line.night());
                    });
            return Optional.of(HotelRejection.SOLD_OUT).filter(any -> isResold);
        }
    }

    /**
     * Asks payments for what they do not report by themselves: the refunds of a card from before its bill, and at the
     * arrival whether test money still counts.
     */
    @Message(value = 0x062A, format = 4)
    record CheckCards(Reservation.Id reservation, String user, boolean isArrival) implements BillCommand {
        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            boolean isInDoubt = (isArrival || !state.bills.contains(reservation))
                    && bill.has(
                            one -> one.payment().isByCard() && one.standing().mode() != PaymentOutcome.Mode.LIVE);
            return isInDoubt ? Outcome.logged(new BillEvent.CardsChecked(this)) : Outcome.answered(Answer.done());
        }
    }

    /** Repeats the refused refunds of a reservation, perhaps to an account; its partition is 0 for the hotel's own. */
    @Message(value = 0x062D, format = 4)
    record RefundAgain(Reservation.Id reservation, Optional<TransferOrder.Party> account) implements BillCommand {
        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            Optional<Answer> refusal =
                    account.flatMap(to -> Movements.refusal(state, reservation, Movements.located(to, moment)));
            if (refusal.isPresent()) {
                return Outcome.answered(refusal.get());
            }
            if (bill.has(Tender::isAsked)) {
                return Outcome.refused(HotelRejection.PAYMENT_PENDING);
            }
            long amount = bill.sum(one -> one.isStuck() ? one.owed() : 0);
            BillEvent.RefundsReordered event = new BillEvent.RefundsReordered(this, amount);
            return amount == 0 ? Outcome.answered(event.answer(state, moment)) : Outcome.logged(event);
        }
    }

    /**
     * Retries refunds that the wallet has refused, and releases card money. Sent by the node, perhaps more than once.
     */
    @Message(value = 0x0630, format = 4)
    record TendBill(Reservation.Id reservation) implements BillCommand {
        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            return bill.dueNanos() <= moment.timeNanos()
                    ? Outcome.logged(new BillEvent.BillTended(this))
                    : Outcome.answered(Answer.done());
        }
    }

    /** Removes the guest's name, address and user from a reservation and its card payments. */
    @Message(value = 0x0633, format = 4)
    record EraseGuest(Reservation.Id reservation) implements BillCommand {
        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            return bill.has(Tender::isOpen)
                    ? Outcome.refused(HotelRejection.PAYMENT_PENDING)
                    : Outcome.logged(new BillEvent.GuestErased(this, now.status()));
        }
    }

    /** Sets the rate of the {@link Commission} on the next payments of a stay. */
    @Message(value = 0x0648, format = 5)
    record SetCommission(Reservation.Id reservation, int rate) implements BillCommand {
        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            boolean isNews = bill.fee()
                    .map(one -> one.rate(bill.movements()) != rate)
                    .orElse(now.status().holdsRooms() && !bill.isConfirmed() && !bill.isPaying());
            return isNews && now.status() != Status.EXPIRED
                    ? Outcome.logged(new BillEvent.CommissionSet(this))
                    : Outcome.answered(Answer.done());
        }
    }

    /** Notes that an account which is about to pay stands for cash. */
    @Message(value = 0x064E, format = Bill.FORMAT)
    record NoteCash(Reservation.Id reservation, String accountId) implements BillCommand {
        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            return bill.cashAccounts().contains(accountId) || now.status() == Status.EXPIRED
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new BillEvent.CashNoted(this));
        }
    }

    /** Gives up the money that the guest of a confirmed stay owes. */
    @Message(value = 0x064B, format = 5)
    record WaiveDebt(
            Reservation.Id reservation,

            @Property(value = "The reason, for the log.", example = "insolvent", min = 1, max = 200)
            String reason)
            implements BillCommand {
        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            if (!bill.isConfirmed()) {
                return Outcome.answered(HotelRejection.wrongStatus(now.status()));
            }
            if (bill.due() == 0 && bill.isStuck()) {
                return Outcome.answered(new Malformed(
                        FieldType.INVALID_FIELD,
                        "reservation_id",
                        "the guest owes nothing: a stuck refund needs POST /v1/reservations/{id}/refund, and a stuck"
                                + " commission needs the hotel's and the commission's account open and covered"));
            }
            return bill.has(Tender::isOpen)
                    ? Outcome.refused(HotelRejection.PAYMENT_PENDING)
                    : Outcome.logged(new BillEvent.DebtWaived(this));
        }
    }
}

package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Booking;
import io.windlass.features.hotel.state.Credit;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.wallet.orders.AmountType;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands with which the desk gives and voids the credits of a stay. */
public sealed interface CreditCommand extends BillCommand {
    /** Lowers the price of a confirmed stay. The money that the guest has paid beyond the rest goes back. */
    @Message(value = 0x064C, format = Bill.FORMAT)
    record GiveCredit(
            Reservation.Id reservation,

            @Property(value = "Your id of the credit; repeating it changes nothing.", example = "pool")
            CommandId creditId,

            @Property(value = "The amount.", example = "40.00", type = AmountType.class)
            String amount,

            @Property(value = "The reason.", example = "the pool is closed", min = 1, max = 200)
            String reason)
            implements CreditCommand {
        /** Leaves room for the refunds made elsewhere. */
        private static final int COUNT_MAX = 30;

        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            Denomination money = state.money(reservation);
            Read<Long> read = money.units("amount", amount);
            if (read instanceof Read.Bad<Long> bad) {
                return Outcome.answered(bad.why());
            }

            long units = read.orElseThrow();
            Optional<Credit> known = find(bill, creditId.words());
            if (known.isPresent()) {
                return known.get().kind() == Credit.Kind.GOODWILL && known.get().amount() == units
                        ? Outcome.answered(Answer.done(Booking.of(now, state)))
                        : Outcome.refused(HotelRejection.IDEMPOTENCY_MISMATCH);
            }
            if (!bill.isConfirmed()) {
                return Outcome.answered(HotelRejection.wrongStatus(now.status()));
            }
            if (units == 0 || units > bill.net()) {
                return Outcome.answered(new Malformed(
                        FieldType.INVALID_FIELD,
                        "amount",
                        "amount must be more than 0 and at most " + money.format(bill.net())
                                + ", the rest of the price"));
            }
            return bill.credits().size() >= COUNT_MAX
                    ? Outcome.refused(HotelRejection.TOO_MANY_CHANGES)
                    : Outcome.logged(new BillEvent.CreditGiven(
                            this,
                            new Credit(
                                    creditId.words(),
                                    Credit.Kind.GOODWILL,
                                    units,
                                    reason,
                                    bill.annulment().isPresent(),
                                    false)));
        }
    }

    /** Ends a credit, so that the guest owes the money that it has brought back. */
    @Message(value = 0x064D, format = Bill.FORMAT)
    record VoidCredit(
            Reservation.Id reservation,

            @Property(value = "The credit.", example = "pool")
            String creditId) implements CreditCommand {
        @Override
        public Outcome<Hotels> decideOn(Hotels state, Reservation now, Bill bill, Moment moment) {
            return find(bill, creditId)
                    .<Outcome<Hotels>>map(credit -> credit.isVoid()
                            ? Outcome.answered(Answer.done(Booking.of(now, state)))
                            : Outcome.logged(new BillEvent.CreditVoided(this)))
                    .orElse(Outcome.refused(HotelRejection.CREDIT_NOT_FOUND));
        }
    }

    private static Optional<Credit> find(Bill bill, String id) {
        return bill.credits().stream().filter(one -> one.id().equals(id)).findFirst();
    }
}

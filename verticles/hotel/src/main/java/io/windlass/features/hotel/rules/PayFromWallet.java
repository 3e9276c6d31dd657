package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/** Pays a draft from an account. An open checkout page is withdrawn first. */
@Message(value = 0x0615, format = 3)
public record PayFromWallet(PayReservation pay) implements HotelCommand, LastingCommand<Hotels> {
    @Override
    public boolean isFreeing() {
        return pay.isFreeing();
    }

    @Override
    public Outcome<Hotels> decide(Hotels state, Moment moment) {
        Optional<Reservation> now = state.reservations.find(pay.id()).filter(Reservation::hasPage);
        if (now.isEmpty()) {
            return pay.decide(state, moment);
        }
        if (pay.accountId().equals(pay.id().hotelId().account())) {
            return Outcome.answered(HotelDocuments.ownAccount());
        }
        return PaymentOrder.refusal(
                        state.channels(),
                        state.whereabouts.of(pay.id().tenant(), now.get().account()))
                .<Outcome<Hotels>>map(Outcome::answered)
                .orElseGet(() -> Outcome.logged(new StayEvent.CardWithdrawn(this, state.total(now.get()))));
    }

    @Override
    public Optional<Answer> mismatch(Hotels state, Event<Hotels> first, Moment moment) {
        return pay.mismatch(state, first, moment);
    }

    @Override
    public Key outcomeKey() {
        return pay.outcomeKey();
    }

    @Override
    public boolean isOpen(Hotels committed) {
        return pay.isOpen(committed);
    }

    @Override
    public boolean isAwaited() {
        return true;
    }
}

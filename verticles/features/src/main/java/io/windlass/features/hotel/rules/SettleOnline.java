package io.windlass.features.hotel.rules;

import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.payment.rules.PaymentOrder;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** Receives the outcome of a card payment. */
@Message(value = SettleOnline.NUMBER, format = 2)
record SettleOnline(Arrival arrival, PaymentOutcome outcome)
        implements HotelCommand, ChannelCommand<Hotels> {
    static final int NUMBER = 0x060C;

    @Override
    public boolean isFreeing() {
        return true;
    }

    @Override
    public Outcome<Hotels> decideNext(Hotels state, Moment moment) {
        Reservation now = state.reservations.find(id()).orElseThrow();
        return Outcome.logged(new OnlineSettled(this, now.total(), now.money().online()));
    }

    /** The reply address of a reservation. */
    static PaymentOrder.Back back(Reservation.Id id) {
        return new PaymentOrder.Back(NUMBER, SettleReservation.subject(id));
    }

    /** The reservation of the outcome. */
    Reservation.Id id() {
        return SettleReservation.id(outcome.subject());
    }
}

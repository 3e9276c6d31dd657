package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.ReservationSettled;
import io.windlass.features.hotel.rules.SettleReservation;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Tender;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/** {@link MoneyNews} have arrived, and answer the request that waits for them. */
public sealed interface MoneyHeard extends RecordEvent<Hotels>, EndingEvent<Hotels> {
    @Override
    MoneyNews cause();

    /** The waiting request. */
    Optional<Movement.Cause> request();

    /** The answer to a request to pay whose payment has failed. */
    Answer refusal(Hotels state, Reservation now, Movement payment, Moment moment);

    @Override
    default Key outcomeKey() {
        return request().map(one -> one.outcomeKey(cause().reservation())).orElse(Key.of(0));
    }

    @Override
    default Answer answer(Hotels state, Moment moment) {
        if (request().isEmpty()) {
            return Answer.done();
        }
        Reservation now = state.reservations.find(cause().reservation()).orElseThrow();
        Bill bill = state.bill(now);
        Tender tender = cause().tender(state).orElseThrow();
        if (tender.isOfChange()) {
            return AmendStay.outcome(state, bill, tender);
        }
        return PayBill.outcome(state, now, bill, moment).orElseGet(() -> refusal(state, now, tender.payment(), moment));
    }

    /** The wallet has made or refused a transfer. */
    @Message(value = 0x06C0, format = 4)
    record WalletHeard(MoneyNews.HearWallet cause, Optional<Movement.Cause> request) implements MoneyHeard {
        @Override
        public void evolve(Hotels state, Moment moment) {
            state.channels().receive(cause.arrival());
            Tender tender = cause.tender(state).orElseThrow();
            Accountant.work(
                    state,
                    cause.reservation(),
                    moment,
                    books -> books.hear(tender, cause.outcome().refusal()));
        }

        @Override
        public Answer refusal(Hotels state, Reservation now, Movement payment, Moment moment) {
            SettleReservation outcome = new SettleReservation(cause.arrival(), cause.outcome());
            return new ReservationSettled(
                            outcome, false, payment.amount(), now.money().attempts())
                    .answer(state, moment);
        }
    }

    /** A card payment, or the money that has gone back from it, has changed. */
    @Message(value = 0x06C3, format = 4)
    record CardHeard(MoneyNews.HearCard cause, Optional<Movement.Cause> request) implements MoneyHeard {
        @Override
        public void evolve(Hotels state, Moment moment) {
            state.channels().receive(cause.arrival());
            cause.tender(state)
                    .ifPresent(tender -> Accountant.work(
                            state,
                            cause.reservation(),
                            moment,
                            books -> books.hear(tender, cause.outcome(), cause.standing())));
        }

        @Override
        public Answer refusal(Hotels state, Reservation now, Movement payment, Moment moment) {
            return Answer.rejected(cause.outcome().rejection().orElse(HotelRejection.DRAFT_EXPIRED));
        }
    }
}

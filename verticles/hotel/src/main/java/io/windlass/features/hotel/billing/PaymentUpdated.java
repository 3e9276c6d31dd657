package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.HotelDocuments;
import io.windlass.features.hotel.state.HotelRejection;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Tender;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/** A {@link PaymentUpdate} has arrived, and answers the request that waits for it. */
public sealed interface PaymentUpdated extends RecordEvent<Hotels>, ComputedEvent<Hotels>, EndingEvent<Hotels> {
    @Override
    PaymentUpdate cause();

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
        Reservation now = state.reservations.get(cause().reservation());
        Bill bill = state.bill(now);
        Tender tender = cause().tender(state).orElseThrow();
        if (tender.isOfChange()) {
            return ChangeStay.outcome(state, bill, tender);
        }
        if (now.status() == Reservation.Status.CANCELLED
                && tender.kept() == tender.payment().amount()) {
            return Answer.created(HotelDocuments.paid(now, state, moment));
        }
        return PayBill.outcome(state, now, bill, moment).orElseGet(() -> refusal(state, now, tender.payment(), moment));
    }

    /** The wallet has made or refused a transfer. */
    @Message(value = 0x06C0, format = 4)
    record WalletHeard(PaymentUpdate.HearWallet cause, Optional<Movement.Cause> request) implements PaymentUpdated {
        @Override
        public void compute(Hotels state, Moment moment) {
            state.channels().receive(cause.arrival());
            int refusal = cause.outcome().refusal();
            BillEditor.edit(
                    state,
                    cause.reservation(),
                    moment,
                    editor -> cause.tender(state)
                            .ifPresentOrElse(
                                    tender -> editor.settle(tender, cause.outcome()),
                                    () -> editor.settleCommission(refusal == 0)));
        }

        @Override
        public Answer refusal(Hotels state, Reservation now, Movement payment, Moment moment) {
            return HotelDocuments.refusedTransfer(
                    now.id(), now.money().attempts(), payment.amount(), cause.outcome(), state.money(now.id()));
        }
    }

    /** A card payment, or the money that has gone back from it, has changed. */
    @Message(value = 0x06C3, format = 4)
    record CardHeard(PaymentUpdate.HearCard cause, Optional<Movement.Cause> request) implements PaymentUpdated {
        @Override
        public void compute(Hotels state, Moment moment) {
            state.channels().receive(cause.arrival());
            cause.tender(state)
                    .ifPresent(tender -> BillEditor.edit(
                            state,
                            cause.reservation(),
                            moment,
                            editor -> editor.settle(tender, cause.outcome(), cause.standing())));
        }

        @Override
        public Answer refusal(Hotels state, Reservation now, Movement payment, Moment moment) {
            return Answer.rejected(cause.outcome().rejection().orElse(HotelRejection.DRAFT_EXPIRED));
        }
    }
}

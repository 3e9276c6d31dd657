package io.windlass.features.hotel.legacy;

import io.windlass.features.hotel.billing.Amendment;
import io.windlass.features.hotel.billing.BillEvent;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.DeferringEvent;
import io.windlass.kernel.rule.Moment;
import java.util.function.BooleanSupplier;

/** The events of an {@link AmendStay}. */
sealed interface AmendmentEvent extends OlderEvent, ComputedEvent<Hotels> {
    @Override
    AmendStay cause();

    BillEvent today();

    @Override
    default void compute(Hotels state, Moment moment) {
        today().compute(state, moment);
    }

    @Override
    default Answer answer(Hotels state, Moment moment) {
        return today().answer(state, moment);
    }

    /** A stay changed, and had nothing to pay. */
    @Message(value = 0x06A8, format = 4)
    record StayAmended(AmendStay cause, Amendment next, long total, long difference)
            implements AmendmentEvent, DeferringEvent<Hotels> {
        @Override
        public BillEvent.StayChanged today() {
            return new BillEvent.StayChanged(cause.today(), next, total, difference, 0);
        }

        @Override
        public BooleanSupplier awaited(Hotels committed, Moment moment) {
            return today().awaited(committed, moment);
        }
    }

    /** The payment for a change was ordered, and its further rooms are held. */
    @Message(value = 0x06AB, format = 4)
    record AmendmentPaying(AmendStay cause, Amendment next, Movement payment) implements AmendmentEvent {
        @Override
        public BillEvent today() {
            return new BillEvent.ChangeBilled(cause.today(), next, payment);
        }
    }
}

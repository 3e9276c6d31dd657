package io.windlass.features.payment.state;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/** The events of payments. Numbers 0x0781 to 0x07FF, never reused. */
public interface PaymentEvent extends RecordEvent<Payments> {
    /** The empty answer, for commands that the node sends itself. */
    @Override
    default Answer answer(Payments state, Moment moment) {
        return Answer.done();
    }
}

package io.windlass.features.queue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Producers are forgotten: a batch that they send again counts as new. */
@Message(value = 0x088F, format = 2)
record ProducersForgotten(ForgetProducers cause, List<Producer.Id> ids) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        ids.forEach(state.producers::remove);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("count", ids.size()));
    }
}

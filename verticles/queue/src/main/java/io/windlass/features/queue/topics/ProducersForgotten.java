package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Producer;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Producers are forgotten: a batch that they send again counts as new. */
@Message(value = 0x088F, format = 2)
public record ProducersForgotten(ForgetProducers cause, List<Producer.Id> ids) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        ids.forEach(state.producers::remove);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("count", ids.size()));
    }
}

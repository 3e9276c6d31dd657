package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Counter;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A unique producer id was allocated. */
@Message(value = 0x088E, format = 2)
public record ProducerNumbered(NumberProducer cause, int number) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.used(Counter.PRODUCERS, number);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        long id = state.producerId(number);
        return Answer.done(out -> out.number("producer", id));
    }
}

package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Dead letters are forgotten, since their messages are gone. */
@Message(value = 0x0894, format = 2)
public record LettersForgotten(ForgetLetters cause, List<Delivery.Id> ids) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        ids.forEach(state.deliveries::remove);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("count", ids.size()));
    }
}

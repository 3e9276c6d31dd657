package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A member claimed messages. */
@Message(value = 0x0890, format = 2)
public record Taken(Take cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        Group group = state.readers.group(cause.group());
        for (Portion portion : cause.portions()) {
            Progress before = state.readers.progress(group, cause.enter(state, portion, moment));
            state.readers.advance(before.taken(portion, cause.span(state, before, portion, moment)));
        }
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("portions", cause.portions().size()));
    }
}

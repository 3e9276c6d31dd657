package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/**
 * The oldest messages of a lane have expired.
 *
 * @param start the first retained offset
 */
@Message(value = 0x0884, format = 2)
public record Trimmed(Trim cause, long start) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.trim(state.lane(cause.lane()).orElseThrow(), start);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("start", start));
    }
}

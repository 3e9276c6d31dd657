package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Members that did not rejoin in time were evicted. */
@Message(value = 0x088B, format = 2)
public record JoiningEnded(EndJoining cause, List<String> late) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        String why = "member " + late.get(0) + " did not join again in time";
        state.readers.leave(state.readers.group(cause.group()), late, why, moment);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.texts("members", late));
    }
}

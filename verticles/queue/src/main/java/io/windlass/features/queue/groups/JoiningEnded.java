package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** A phase of a rebalance has reached its deadline, and the late members were evicted. */
@Message(value = 0x088B, format = 2)
public record JoiningEnded(EndJoining cause, List<String> late) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        String why = late.isEmpty() ? "" : "member " + late.get(0) + " did not join again in time";
        state.readers.rebalance(state.readers.group(cause.group()), moment).expire(late, why);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.texts("members", late));
    }
}

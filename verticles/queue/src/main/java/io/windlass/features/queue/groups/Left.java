package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Members left their group, which triggers a rebalance. */
@Message(value = 0x088A, format = 2)
public record Left(Leave cause, List<String> gone) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        String first = "member " + gone.get(0) + (gone.size() == 1 ? "" : " and others");
        String why = first + (cause.isForSilence() ? " was silent" : " has left");
        state.readers.rebalance(state.readers.group(cause.group()), moment).leave(gone, why);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.texts("members", gone));
    }
}

package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/**
 * Message ids expired and may be reused.
 *
 * @param ids the command's ids that had expired
 */
@Message(value = 0x0886, format = 2)
public record SentIdsForgotten(ForgetSentIds cause, List<SentId.Id> ids) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        ids.forEach(state.sentIds::remove);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.number("count", ids.size()));
    }
}

package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** A group was deleted. A new group with its name starts from scratch. */
@Message(value = 0x088D, format = 2)
public record GroupRemoved(RemoveGroup cause, List<Progress.Id> progress) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.readers.entries.removeAll(state.readers.group(cause.group()));
        state.readers.groups.remove(cause.group());
        progress.forEach(state.readers::forget);
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return Answer.done(out -> out.text("group", cause.group().group()));
    }
}

package io.windlass.features.queue.state;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/** The events of the queue. Numbers 0x0881 to 0x08FF, never reused. */
public interface QueueEvent extends RecordEvent<Topics> {
    @Override
    default Answer answer(Topics state, Moment moment) {
        return Logs.DONE;
    }
}

package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** Another log has copied changes of spread topics. */
@Message(value = 0x089B, format = 3)
public record CopiesConfirmed(ConfirmCopies cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.spreads.confirm(cause.log(), cause.number());
    }
}

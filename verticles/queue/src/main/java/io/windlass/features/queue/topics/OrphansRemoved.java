package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** Rows of deleted topics or purged messages were removed. */
@Message(value = 0x0895, format = 3)
public record OrphansRemoved(RemoveOrphans cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        cause.orphans().remove(state);
    }
}

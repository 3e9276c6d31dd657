package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Indexes;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A node of a lane's index was stored. This event holds the only copy of its content. */
@Message(value = 0x0896, format = 3)
public record IndexStored(StoreIndex cause, Indexes.NewNode made) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.indexes.store(state.lane(cause.lane()).orElseThrow(), made);
    }
}

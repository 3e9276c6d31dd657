package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** The oldest messages of a lane with a stored index have expired. */
@Message(value = 0x0897, format = 3)
public record StoredTrimmed(TrimStored cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.indexes.trim(state.lane(cause.lane()).orElseThrow(), cause.expiry());
    }
}

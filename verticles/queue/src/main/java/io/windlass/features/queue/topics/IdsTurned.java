package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A generation of a topic's message ids has begun, and the one before the last has expired. */
@Message(value = 0x0898, format = 3)
public record IdsTurned(TurnIds cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.messageIds.turn(state.topics.find(cause.topic()).orElseThrow(), moment.timeNanos());
    }
}

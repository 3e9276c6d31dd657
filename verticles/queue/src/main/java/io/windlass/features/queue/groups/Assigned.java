package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A member has asked for its assignment. After the leader's request the group is stable. */
@Message(value = 0x0888, format = 2)
public record Assigned(Assign cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        state.readers.rebalance(state.readers.group(cause.group()), moment).sync(cause.member(), cause.byMember());
    }
}

package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A heartbeat renewed a member's session, in a group of format 4. */
@Message(value = 0x0889, format = 2)
public record Seen(Beat cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        Group group = state.readers.group(cause.group());
        GroupMember member = state.readers.member(group, cause.member()).orElseThrow();
        state.readers.members.put(member.seen(moment.timeNanos()));
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return cause.answer(state);
    }
}

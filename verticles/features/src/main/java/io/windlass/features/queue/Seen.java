package io.windlass.features.queue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** A heartbeat renewed a member's session. */
@Message(value = 0x0889, format = 2)
record Seen(Beat cause) implements QueueEvent {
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

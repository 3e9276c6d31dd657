package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/**
 * A static member has restarted, and has the assignment of its earlier process, the member {@code
 * old}.
 */
@Message(value = 0x08B6, format = 3)
public record MemberReplaced(Join cause, String old) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        Group group = state.readers.group(cause.group());
        GroupMember before = state.readers.member(group, old).orElseThrow();
        GroupMember made = cause.made(group, before.generation(), moment.timeNanos());
        state.readers.rebalance(group, moment).replace(old, made.with(before.assignment()));
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return cause.answer();
    }
}

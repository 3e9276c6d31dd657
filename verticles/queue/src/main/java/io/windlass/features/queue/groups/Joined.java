package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** A member has joined the next generation of its group. */
@Message(value = 0x0887, format = 2)
public record Joined(Join cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        Group group = state.readers.group(cause.group());
        Optional<GroupMember> before = state.readers.member(group, cause.member());
        GroupMember made = cause.made(group, group.state().generation() + 1, moment.timeNanos());
        Group typed = cause.isByHttp()
                ? group
                : group.with(group.state().with(cause.sharing(), group.state().leader()));
        state.readers
                .rebalance(typed, moment)
                .join(before.map(one -> made.with(one.assignment())).orElse(made));
    }

    @Override
    public Answer answer(Topics state, Moment moment) {
        return cause.answer();
    }
}

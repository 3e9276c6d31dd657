package io.windlass.features.queue.groups;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/** Every member has its assignment, and the group is stable. */
@Message(value = 0x0888, format = 2)
public record Assigned(Assign cause) implements QueueEvent {
    @Override
    public void evolve(Topics state, Moment moment) {
        ConsumerGroups readers = state.readers;
        Group group = readers.group(cause.group());
        readers.members(group).toList().forEach(one -> readers.members.put(one.with(share(one))));
        readers.put(group.with(group.state().in(Group.Phase.STABLE, Long.MAX_VALUE)));
    }

    private Bytes share(GroupMember member) {
        return cause.shares().stream()
                .filter(share -> share.member().equals(member.id().member()))
                .map(Assign.Share::assignment)
                .findFirst()
                .orElse(Bytes.NONE);
    }
}

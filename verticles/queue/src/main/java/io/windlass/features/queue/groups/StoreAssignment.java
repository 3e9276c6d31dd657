package io.windlass.features.queue.groups;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/** The part of an {@link Assign} for one member. All parts together may be larger than a frame of the log. */
@Message(value = 0x0858, format = 5)
public record StoreAssignment(GroupMember.Id member, Bytes assignment) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return state.readers.members.contains(member) ? Outcome.logged(new AssignmentStored(this)) : UNCHANGED;
    }

    /** A member has its assignment. */
    @Message(value = 0x08D8, format = 5)
    public record AssignmentStored(StoreAssignment cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.readers.members.put(state.readers.members.get(cause.member).with(cause.assignment));
        }
    }
}

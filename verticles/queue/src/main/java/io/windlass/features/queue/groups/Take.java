package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RetiredCommand;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * The messages that a lease gives to a member. Up to format 3 it was a command of its own.
 *
 * @param member empty if another log coordinates the group and has confirmed the assignment
 * @param visibleNanos after which time others get them unless they are acknowledged; 0 if they are
 *     at once
 */
@Message(value = 0x0810, format = 2)
public record Take(Group.Id group, String member, List<Portion> portions, long visibleNanos)
        implements GroupCommand, RetiredCommand<Topics> {

    /** Without a reserve, a group goes on only in the partitions that it has read before. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return hasReserve
                || portions.stream()
                        .allMatch(one -> state.readers.progress.contains(Progress.Id.of(group, one.lane())));
    }

    /** Stores the lane of a portion and the group, if this log lacks them. */
    public TopicPartition enter(Topics state, Portion portion, Moment moment) {
        TopicPartition lane = portion.find(state, group).orElseThrow();
        state.keep(lane);
        if (member.isEmpty()) {
            state.readers.retain(group, lane.id(), moment);
        }
        return lane;
    }

    public boolean isAssigned(Topics state, Group found) {
        Optional<GroupMember> known = state.readers.member(found, member);
        if (known.filter(one -> Sharing.of(one) != Sharing.PARTITIONS).isPresent()) {
            return true;
        }
        Assignment own = known.map(one -> Assignment.assigned(one.assignment())).orElse(Assignment.NONE);
        return found.state().phase() == Group.Phase.STABLE
                && portions.stream()
                        .allMatch(one -> own.contains(one.topic(), one.lane().partition()));
    }
}

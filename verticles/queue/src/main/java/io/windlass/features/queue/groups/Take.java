package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Claims messages that a member has already read, unless another member has claimed them meanwhile. From
 * format 4 on it is a part of a {@link Lease}.
 *
 * @param member empty if another log coordinates the group and has confirmed the assignment
 * @param visibleNanos after which time others get them unless they are acknowledged; 0 if they are
 *     at once
 */
@Message(value = 0x0810, format = 2)
public record Take(Group.Id group, String member, List<Portion> portions, long visibleNanos) implements GroupCommand {

    /** Without a reserve, a group goes on only in the partitions that it has read before. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return hasReserve
                || portions.stream()
                        .allMatch(one -> state.readers.progress.contains(Progress.Id.of(group, one.lane())));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        boolean isFree = (member.isEmpty() || isAssigned(state, found))
                && portions.stream().allMatch(one -> isOpen(state, found, one));
        return isFree ? Outcome.logged(new Taken(this)) : Outcome.refused(QueueRejection.TAKEN_MEANWHILE);
    }

    /** Stores the lane of a portion and the group, if this log lacks them. */
    TopicPartition enter(Topics state, Portion portion, Moment moment) {
        TopicPartition lane = portion.find(state, group).orElseThrow();
        state.keep(lane);
        if (member.isEmpty()) {
            state.readers.retain(group, lane.id(), moment);
        }
        return lane;
    }

    /** The span of a portion after this delivery; empty if that acknowledges it. */
    Optional<Span> span(Topics state, Progress before, Portion portion, Moment moment) {
        Span old = portion.isNew()
                ? Span.of(portion.from(), portion.to(), false)
                : before.open(portion.from(), portion.deliveries()).orElseThrow();
        int deliveriesMax = state.deliveriesMax(new Topic.Id(group.tenant(), portion.topic()));
        return Optional.of(old.between(portion.from(), portion.to())
                        .delivered(moment.timeNanos() + visibleNanos, deliveriesMax))
                .filter(one -> visibleNanos > 0);
    }

    boolean isAssigned(Topics state, Group found) {
        Optional<GroupMember> known = state.readers.member(found, member);
        if (known.filter(one -> Sharing.of(one) != Sharing.PARTITIONS).isPresent()) {
            return true;
        }
        Assignment own = known.map(one -> Assignment.assigned(one.assignment())).orElse(Assignment.NONE);
        return found.state().phase() == Group.Phase.STABLE
                && portions.stream()
                        .allMatch(one -> own.contains(one.topic(), one.lane().partition()));
    }

    private static boolean isOpen(Topics state, Group found, Portion portion) {
        Optional<TopicPartition> lane = portion.find(state, found.id());
        if (lane.isEmpty()) {
            return false;
        }
        Progress progress = state.readers.progress(found, lane.get());
        return portion.isNew()
                ? portion.from() == progress.next()
                : progress.open(portion.from(), portion.deliveries())
                        .filter(span -> portion.to() <= span.to())
                        .isPresent();
    }
}

package io.windlass.features.queue.legacy;

import io.windlass.features.queue.groups.GroupCommand;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.OptionalLong;

/**
 * Opens new messages, or those of backlogs, for a group that shares by key, without delivering them. With their keys in
 * rows, a poll can pass over those that have to wait.
 *
 * @param isCoordinator whether this log has the members of the group
 */
@Message(value = 0x0835, format = 3)
public record NoteKeys(Group.Id group, boolean isCoordinator, List<Window> windows) implements GroupCommand, AddsRows {
    /** The offsets {@code [from, to)} of a lane. Those without a message count as done. */
    public record Window(TopicPartition.Id lane, long from, long to, List<Keyed> messages) {}

    /** Without a reserve, a group goes on only in the partitions that it has read before. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return hasReserve
                || (state.deliveries.areFew()
                        && windows.stream()
                                .allMatch(
                                        one -> state.readers.spans.openKeys.contains(Progress.Id.of(group, one.lane))));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        boolean isNext = (!isCoordinator || state.readers.groups.contains(group))
                && windows.stream().allMatch(one -> isNext(state, one));
        return isNext ? Outcome.logged(new KeysNoted(this)) : Outcome.refused(QueueRejection.TAKEN_MEANWHILE);
    }

    private boolean isNext(Topics state, Window window) {
        return state.lane(window.lane)
                .filter(lane -> !lane.keeping().isDeleted())
                .map(lane -> state.readers.progress(group, lane))
                .filter(progress -> !state.deliveries.open.isPolled(progress.id()))
                .filter(progress -> progress.next() == window.from
                        ? progress.disjoint().room() >= window.messages.size()
                        : window.to <= progress.next()
                                && state.readers.spans.keys(progress).drained().equals(OptionalLong.of(window.from)))
                .isPresent();
    }
}

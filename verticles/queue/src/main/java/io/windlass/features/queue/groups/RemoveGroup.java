package io.windlass.features.queue.groups;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Deletes an empty group.
 *
 * @param progress its progress rows, which are deleted too
 * @param isForSilence whether the node is expiring an idle group
 */
@Message(value = 0x080D, format = 2)
public record RemoveGroup(Group.Id group, List<Progress.Id> progress, boolean isForSilence) implements FreeingCommand {
    /** A command with more rows would not fit into a frame of the log. */
    private static final int PROGRESS_MAX = 50_000;

    /** Returns a copy that deletes the group only if its idle time has ended. */
    RemoveGroup ifIdle() {
        return new RemoveGroup(group, progress.stream().limit(PROGRESS_MAX).toList(), /* isForSilence= */ true);
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Group> found = state.readers.groups.find(group);
        if (found.isEmpty()) {
            return Outcome.refused(QueueRejection.GROUP_NOT_FOUND);
        }
        if (isForSilence && found.get().state().deadlineAtNanos() > moment.timeNanos()) {
            return UNCHANGED;
        }
        return found.get().size() == 0
                ? Outcome.logged(new GroupRemoved(this, own(state, found.get())))
                : Outcome.refused(QueueRejection.GROUP_HAS_MEMBERS);
    }

    private List<Progress.Id> own(Topics state, Group found) {
        Id128 code = found.id().code();
        return progress.stream()
                .filter(id -> id.group().equals(code) && state.readers.progress.contains(id))
                .distinct()
                .toList();
    }
}

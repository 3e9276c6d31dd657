package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Removes members from a group, on request or after a session timeout. */
@Message(value = 0x080A, format = 2)
public record Leave(Group.Id group, List<String> members, boolean isForSilence) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        List<String> gone = members.stream()
                .distinct()
                .filter(id -> isGone(state.readers, found, id, moment))
                .toList();
        if (!gone.isEmpty()) {
            return Outcome.logged(new Left(this, gone));
        }
        return Outcome.refused(
                members.size() == 1 ? state.readers.stranger(found, members.get(0)) : QueueRejection.MEMBER_UNKNOWN);
    }

    private boolean isGone(ConsumerGroups readers, Group found, String id, Moment moment) {
        if (found.roster().isPresent()) {
            return readers.entries
                    .find(found, id)
                    .filter(entry -> !isForSilence || readers.sessions().hasEnded(entry, moment.timeNanos()))
                    .isPresent();
        }
        return readers.member(found, id)
                .filter(one -> !isForSilence || one.endsAtNanos() <= moment.timeNanos())
                .isPresent();
    }
}

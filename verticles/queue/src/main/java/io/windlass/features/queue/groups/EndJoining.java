package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * Ends the join phase at its deadline, evicting members that have not rejoined. Sent by the node.
 */
@Message(value = 0x080B, format = 2)
public record EndJoining(Group.Id group) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        int next = found.state().generation() + 1;
        List<String> late = state.readers
                .members(found)
                .filter(member -> !member.isByHttp() && member.generation() != next)
                .map(member -> member.id().member())
                .toList();
        boolean isOver = found.state().deadlineAtNanos() <= moment.timeNanos();
        return late.isEmpty() || !isOver ? UNCHANGED : Outcome.logged(new JoiningEnded(this, late));
    }
}

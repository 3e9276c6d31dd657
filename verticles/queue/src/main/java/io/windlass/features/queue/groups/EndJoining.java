package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.RosterEntry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.stream.Stream;

/** Ends a phase of a rebalance at its deadline, and evicts the late members. Sent by the node. */
@Message(value = 0x080B, format = 2)
public record EndJoining(Group.Id group) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        if (found.size() == 0 || found.state().deadlineAtNanos() > moment.timeNanos()) {
            return UNCHANGED;
        }
        return Outcome.logged(new JoiningEnded(this, late(state.readers, found).toList()));
    }

    private static Stream<String> late(ConsumerGroups readers, Group found) {
        if (found.roster().isEmpty()) {
            return readers.members(found)
                    .filter(member -> !member.isByHttp()
                            && member.generation() <= found.state().generation())
                    .map(member -> member.id().member());
        }
        return readers.entries.all(found).stream()
                .filter(entry -> isLate(found, entry))
                .map(RosterEntry::member);
    }

    /** A static member may miss the join phase, but has to ask for its assignment like the others. */
    private static boolean isLate(Group found, RosterEntry entry) {
        return found.state().phase() == Group.Phase.JOINING
                ? entry.isKafkaMember() && !entry.isWaiting() && !entry.isStatic()
                : entry.status() == RosterEntry.Status.UNSYNCED;
    }
}

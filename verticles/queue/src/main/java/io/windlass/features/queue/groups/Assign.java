package io.windlass.features.queue.groups;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.RosterEntry;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A member's request for its assignment. That of the group's leader brings the assignments of all. */
@Message(value = 0x0808, format = 2)
public record Assign(Group.Id group, String member, int generation, List<Share> shares) implements GroupCommand {
    private static final int FORMAT_4_BYTES_MAX = 60_000;

    /** The partitions of a member. */
    public record Share(String member, Bytes assignment) {}

    @Override
    public int bytes() {
        return 256
                + shares.stream()
                        .mapToInt(share -> 256 + share.assignment.size())
                        .sum();
    }

    /** Without a reserve, only small assignments are stored. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return hasReserve || shares.stream().allMatch(share -> share.assignment.size() <= GroupMember.SMALL_BYTES);
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        Optional<QueueRejection> refusal =
                MemberCheck.refusal(state.readers, found, member, generation, Group.Phase.JOINING);
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        Assigned asked = new Assigned(new Assign(group, member, generation, List.of()));
        if (found.state().phase() != Group.Phase.SYNCING
                || !found.state().leader().equals(member)) {
            boolean isFirst = state.readers
                    .entries
                    .find(found, member)
                    .filter(entry -> entry.status() == RosterEntry.Status.UNSYNCED)
                    .isPresent();
            return isFirst ? Outcome.logged(asked) : UNCHANGED;
        }
        Map<String, Bytes> assignments = byMember();
        List<Event<Topics>> events = new ArrayList<>();
        // A group of format 4 still has the assignments of its last generation.
        found.members().forEach(id -> assignments.putIfAbsent(id, Bytes.NONE));
        assignments.forEach((id, assignment) -> {
            if (state.readers.isMember(found, id)) {
                events.add(new StoreAssignment.AssignmentStored(
                        new StoreAssignment(new GroupMember.Id(found.number(), id), assignment)));
            }
        });
        events.add(asked);
        boolean isLarge = shares.stream().anyMatch(share -> share.assignment.size() > FORMAT_4_BYTES_MAX);
        return OpenRoster.before(found, events, isLarge ? List.of() : List.of(new Assigned(this)), Logs.DONE);
    }

    Map<String, Bytes> byMember() {
        Map<String, Bytes> assignments = new LinkedHashMap<>();
        shares.forEach(share -> assignments.putIfAbsent(share.member, share.assignment));
        return assignments;
    }
}

package io.windlass.features.queue.groups;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** Stores the partition assignment that a group's leader has computed. */
@Message(value = 0x0808, format = 2)
public record Assign(Group.Id group, String member, int generation, List<Share> shares) implements GroupCommand {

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
        Optional<QueueRejection> refusal = MemberCheck.refusal(state.readers, found, member, generation);
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        boolean isWanted = found.state().phase() == Group.Phase.SYNCING
                && found.state().leader().equals(member);
        Outcome<Topics> outcome = isWanted ? Outcome.logged(new Assigned(this)) : UNCHANGED;
        boolean isLarge =
                shares.stream().anyMatch(share -> share.assignment.size() > AllowLargeGroups.ASSIGNMENT_BYTES_ABOVE);
        return isLarge ? new AllowLargeGroups(group).before(outcome, state) : outcome;
    }
}

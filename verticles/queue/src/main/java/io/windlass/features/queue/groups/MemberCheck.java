package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.membership.Group;
import java.util.Optional;

/** Validates the member id and generation of group requests. */
final class MemberCheck {
    private MemberCheck() {}

    /**
     * Returns the reason to refuse an offset commit, if any. A member may commit during the join
     * phase, so that its messages are not read twice.
     *
     * @param member the member id; empty for a commit from outside the group
     */
    static Optional<QueueRejection> commitRefusal(ConsumerGroups readers, Group group, String member, int generation) {
        if (member.isEmpty()) {
            boolean isShared = readers.roster(group).counts().kafka() > 0;
            return isShared ? Optional.of(QueueRejection.GROUP_HAS_MEMBERS) : Optional.empty();
        }
        if (!readers.groups.contains(group.id())) {
            return Optional.of(QueueRejection.GENERATION_OVER);
        }
        // Format 4 takes a commit in every phase.
        return refusal(readers, group, member, generation, Group.Phase.SYNCING)
                .filter(why -> why != QueueRejection.GROUP_REBALANCING
                        || group.roster().isPresent());
    }

    /** The reason to refuse a member's request, which the phase {@code barred} does not allow. */
    static Optional<QueueRejection> refusal(
            ConsumerGroups readers, Group group, String member, int generation, Group.Phase barred) {
        if (!readers.isMember(group, member)) {
            return Optional.of(readers.stranger(group, member));
        }
        if (generation != group.state().generation()) {
            return Optional.of(QueueRejection.GENERATION_OVER);
        }
        return group.state().phase() == barred ? Optional.of(QueueRejection.GROUP_REBALANCING) : Optional.empty();
    }
}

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
            boolean isShared = readers.members(group).anyMatch(one -> !one.isByHttp());
            return isShared ? Optional.of(QueueRejection.GROUP_HAS_MEMBERS) : Optional.empty();
        }
        boolean isLast = group.state().phase() == Group.Phase.JOINING
                && readers.member(group, member).isPresent()
                && generation == group.state().generation();
        return isLast ? Optional.empty() : refusal(readers, group, member, generation);
    }

    /** The reason why a member may not act for a generation. */
    static Optional<QueueRejection> refusal(ConsumerGroups readers, Group group, String member, int generation) {
        if (readers.member(group, member).isEmpty()) {
            return Optional.of(readers.stranger(group, member));
        }
        if (group.state().phase() == Group.Phase.JOINING) {
            return Optional.of(QueueRejection.GROUP_REBALANCING);
        }
        return generation == group.state().generation()
                ? Optional.empty()
                : Optional.of(QueueRejection.GENERATION_OVER);
    }
}

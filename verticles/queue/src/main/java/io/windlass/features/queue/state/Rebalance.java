package io.windlass.features.queue.state;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.membership.GroupMember;
import java.util.List;
import java.util.Map;

/** Applies one event to the members of a group. */
public interface Rebalance {
    /** Adds or updates a member, which starts a rebalance. */
    void join(GroupMember member);

    /** Gives a member the place of another, without a rebalance. */
    void replace(String old, GroupMember member);

    /** Removes members, which starts a rebalance. */
    void leave(List<String> gone, String why);

    /** A member has asked for its assignment. The leader's request makes the group stable. */
    void sync(String member, Map<String, Bytes> assignments);

    /** Ends a phase at its deadline, without the members that are late. */
    void expire(List<String> late, String why);

    /** The reason of the rebalance that a join starts. */
    static String reason(GroupMember member, boolean isNew) {
        return "member " + member.id().member() + (isNew ? " has come" : " has joined again");
    }
}

package io.windlass.kernel.raft.replica;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The placement of a partition, as one replica sees it. It may be stale: it says which changes of
 * members the group tries, and the group's own log alone says who is a member.
 */
public interface ReplicaPlacement {
    /** No placement: every node has a replica. */
    ReplicaPlacement NONE = Optional::empty;

    /** The nodes that should have a replica; empty if every node should. Any thread. */
    Optional<Wanted> wanted();

    /** Reports the group while this replica leads it, and empty otherwise. On the Raft loop. */
    default void leads(Optional<Lead> lead) {}

    /** Reports every second whether the group can count on this replica. On the Raft loop. */
    default void serves(boolean isSound) {}

    /** Reports whether the replica runs with a file that is known to be damaged. Any thread. */
    default void damaged(boolean isSo) {}

    /** Reports whether the lead of the replica has filled its event loop. Any thread. */
    default void busy(boolean isSo) {}

    default boolean isDamaged() {
        return false;
    }

    /**
     * The place of a group.
     *
     * @param nodes the nodes that should have a voting replica
     * @param known these, and the nodes that still have a replica
     * @param isFounding whether {@code nodes} found the group, if it does not exist
     * @param bytesPerSecond the rate at which a new replica copies old data
     */
    record Wanted(List<String> nodes, List<String> known, boolean isFounding, long bytesPerSecond) {
        /** The time that copying {@code bytes} takes. */
        long nanosFor(long bytes) {
            return bytes * 1_000_000_000L / bytesPerSecond;
        }
    }

    /**
     * A group as its leader sees it.
     *
     * @param voters the nodes with a voting member
     * @param learners the other members' nodes, with the percentage of the entries that each has
     * @param lagging the nodes whose members do not answer it, or do not keep up; 0.4.0 reports none
     */
    record Lead(int term, List<String> voters, SortedMap<String, Integer> learners, SortedSet<String> lagging) {
        /** Whether a node has a member, with or without a vote. */
        public boolean has(String node) {
            return voters.contains(node) || learners.containsKey(node);
        }
    }
}

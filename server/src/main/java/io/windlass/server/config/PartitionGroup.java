package io.windlass.server.config;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A group of partitions: features with the same needs live in one, and no two partitions of a node
 * have the same number.
 *
 * @param kind what it is for
 * @param partitions how many it has
 */
public record PartitionGroup(GroupKind kind, int partitions) {
    /** The name of the group that every node has. */
    public static final String MONEY = GroupKind.MONEY.groupName();

    private static final String DURABILITY = "quorum-fsync";

    /** The name by which features refer to the group. */
    public String name() {
        return kind.groupName();
    }

    /** The number of its lowest partition. */
    public int first() {
        return kind.first();
    }

    /** The numbers of its partitions, in order. */
    public List<Integer> numbers() {
        return IntStream.range(first(), first() + partitions).boxed().toList();
    }

    /** The durability guarantee: a write is acknowledged once a majority has synced it. */
    public String durability() {
        return DURABILITY;
    }
}

package io.windlass.server.config;

import io.windlass.kernel.lineage.Lineage;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A group of partitions: features with the same needs live in one, and no two partitions of a node
 * have the same number.
 *
 * @param kind what it is for
 * @param partitions how many it has
 * @param generation how often it has split
 */
public record PartitionGroup(GroupKind kind, int partitions, int generation) {
    /** The name of the group that every node has. */
    public static final String MONEY = GroupKind.MONEY.groupName();

    private static final String DURABILITY = "quorum-fsync";

    /** A group that has never split. */
    public PartitionGroup(GroupKind kind, int partitions) {
        this(kind, partitions, 0);
    }

    /** The same group after a number of splits, or before some. */
    public PartitionGroup in(int otherGeneration) {
        return new PartitionGroup(kind, partitions >> generation << otherGeneration, otherGeneration);
    }

    /** The name by which features refer to the group. */
    public String name() {
        return kind.groupName();
    }

    /** The number of its lowest partition. */
    public int first() {
        return isAdding() ? kind.first() : Lineage.in(generation, kind.first());
    }

    /** Whether a split keeps the partitions and adds empty ones, instead of replacing each by two children. */
    public boolean isAdding() {
        return kind == GroupKind.QUEUE;
    }

    /** The numbers of its partitions, in order. */
    public List<Integer> numbers() {
        return IntStream.range(first(), first() + partitions).boxed().toList();
    }

    /** The durability guarantee: a write is acknowledged once a majority has synced it. */
    public String durability() {
        return DURABILITY;
    }

    /** The first generation from this one on that has {@code count} partitions or more. */
    public int generationWith(int count) {
        return partitions >= count ? generation : in(generation + 1).generationWith(count);
    }

    /** The number of its partitions that the generation before had too. */
    public int kept() {
        return isAdding() && generation > 0 ? partitions / 2 : 0;
    }
}

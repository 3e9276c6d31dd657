package io.windlass.kernel.placement;

import io.windlass.kernel.lineage.Lineage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/** Counts replicas or leaders by node, in each group of partitions and in all of them together. */
final class Loads {
    /** The partitions of a group have their numbers in one such range, counted from 1. */
    private static final int GROUP_NUMBERS = Lineage.PARTITIONS_MAX;

    private final Map<Integer, Map<String, Integer>> inGroups = new HashMap<>();
    private final Map<String, Integer> inAll = new HashMap<>();

    /** The group of a partition; that of the placement has one of its own. */
    static int group(int partition) {
        return Math.floorDiv(partition - 1, GROUP_NUMBERS);
    }

    /** The placement's own group is small and idle, and does not count. */
    void add(int partition, String node, int count) {
        if (partition != Placement.OWN_GROUP) {
            inGroups.computeIfAbsent(group(partition), any -> new HashMap<>()).merge(node, count, Integer::sum);
            inAll.merge(node, count, Integer::sum);
        }
    }

    /** Orders nodes by their load in a group, then by their whole load, then by name. */
    Comparator<String> order(int group) {
        return Comparator.<String>comparingInt(node -> in(group, node))
                .thenComparingInt(node -> inAll.getOrDefault(node, 0))
                .thenComparing(Comparator.naturalOrder());
    }

    /**
     * Whether a unit of a group is better on another node: it evens out the group or, with {@code
     * isAcrossGroups}, leaves the group as even and evens out the whole.
     */
    boolean gains(int group, String from, String to, boolean isAcrossGroups) {
        int more = in(group, from) - in(group, to);
        return more > 1 || (isAcrossGroups && more == 1 && inAll.get(from) - inAll.getOrDefault(to, 0) > 1);
    }

    private int in(int group, String node) {
        return inGroups.getOrDefault(group, Map.of()).getOrDefault(node, 0);
    }
}

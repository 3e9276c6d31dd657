package io.windlass.kernel.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Evens out the preferred leaders. A full node may share no partition with an empty one, so
 * leadership is passed along a chain of nodes (an augmenting path), found breadth first.
 */
final class LeaderSpread {
    private final SortedMap<Integer, List<String>> targets;
    private final List<String> nodes;
    private final Loads loads = new Loads();

    private LeaderSpread(SortedMap<Integer, List<String>> targets, List<String> nodes) {
        this.targets = targets;
        this.nodes = nodes;
        targets.forEach((partition, target) -> loads.add(partition, target.get(0), 1));
    }

    /** Reorders the lists of {@code targets}, whose first nodes lead. */
    static void level(SortedMap<Integer, List<String>> targets, List<String> nodes) {
        LeaderSpread spread = new LeaderSpread(targets, nodes);
        List<Integer> groups =
                targets.keySet().stream().map(Loads::group).distinct().toList();
        boolean hasShifted = true;
        while (hasShifted) {
            hasShifted = groups.stream().anyMatch(spread::shiftOne);
        }
    }

    private boolean shiftOne(int group) {
        Map<String, List<Integer>> led = new HashMap<>();
        targets.forEach((partition, target) -> {
            if (Loads.group(partition) == group) {
                led.computeIfAbsent(target.get(0), any -> new ArrayList<>()).add(partition);
            }
        });
        return nodes.stream().sorted(loads.order(group).reversed()).anyMatch(from -> shiftFrom(group, from, led));
    }

    private boolean shiftFrom(int group, String from, Map<String, List<Integer>> led) {
        Map<String, Integer> reachedBy = new TreeMap<>();
        ArrayDeque<String> open = new ArrayDeque<>(List.of(from));
        while (!open.isEmpty()) {
            for (int partition : led.getOrDefault(open.remove(), List.of())) {
                for (String next : targets.get(partition)) {
                    if (!next.equals(from) && reachedBy.putIfAbsent(next, partition) == null) {
                        open.add(next);
                    }
                }
            }
        }
        Optional<String> end =
                reachedBy.keySet().stream().min(loads.order(group)).filter(to -> loads.gains(group, from, to, true));
        String node = end.orElse(from);
        while (!node.equals(from)) {
            node = lead(reachedBy.get(node), node);
        }
        return end.isPresent();
    }

    /** Makes {@code node} the leader of a partition, and returns the former one. */
    private String lead(int partition, String node) {
        List<String> target = targets.get(partition);
        String former = target.get(0);
        Collections.swap(target, 0, target.indexOf(node));
        loads.add(partition, former, -1);
        loads.add(partition, node, 1);
        return former;
    }
}

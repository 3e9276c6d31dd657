package io.windlass.kernel.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Computes the targets of a placement. In the order of their weight: a partition's replicas are in
 * as many zones as possible; the nodes have equally many replicas of each group; they have equally
 * many of all groups; replicas stay where they are. Planning a planned placement changes nothing.
 */
public final class Planner {
    /** The placement has this many replicas even if partitions have fewer. */
    private static final int OWN_REPLICAS_MIN = 3;

    private final Placement before;
    private final Predicate<String> isUsable;
    private final List<String> nodes;
    private final SortedMap<Integer, List<String>> targets = new TreeMap<>();
    private final Loads loads = new Loads();

    private Planner(Placement before, Predicate<String> isUsable) {
        this.before = before;
        this.isUsable = isUsable;
        this.nodes = before.nodesIn(PlacedNode.State.ACTIVE);
        before.partitions().forEach((partition, place) -> {
            targets.put(partition, new ArrayList<>());
            place.target().stream().filter(nodes::contains).forEach(node -> add(partition, node));
        });
    }

    /** Spreads {@code replicas} replicas of every partition evenly over the active nodes. */
    static Placement rebalance(Placement placement, int replicas) {
        Planner planner = new Planner(placement.withReplicas(replicas), node -> true);
        planner.targets.keySet().forEach(planner::trim);
        planner.targets.keySet().forEach(planner::fill);
        planner.targets.keySet().forEach(planner::spread);
        planner.level(false);
        planner.level(true);
        return planner.result();
    }

    /** Like {@link #rebalance(Placement, int)}, but leaves the partitions that cannot move. */
    public static Placement rebalance(ClusterView view, int replicas) {
        Placement before = view.placement();
        SortedMap<Integer, Assignment> movable = new TreeMap<>(before.partitions());
        movable.keySet().removeIf(view::isSwitchedOff);
        Placement planned = rebalance(before.with(before.nodes(), movable), replicas);
        SortedMap<Integer, Assignment> all = new TreeMap<>(before.partitions());
        all.putAll(planned.partitions());
        return planned.with(before.nodes(), all);
    }

    /** Moves the replicas of one node to the others, and no other replica. */
    public static Placement remove(Placement placement, String node, Predicate<String> isUsable) {
        if (!placement.is(node, PlacedNode.State.ACTIVE)
                || placement.nodesIn(PlacedNode.State.ACTIVE).size() == 1) {
            return placement;
        }
        SortedMap<String, PlacedNode> all = new TreeMap<>(placement.nodes());
        all.put(node, all.get(node).in(PlacedNode.State.LEAVING));
        return complete(placement.with(all, placement.partitions()), List.of(), isUsable);
    }

    /**
     * Gives {@code further} partitions their first nodes, and all their full number of replicas.
     */
    static Placement complete(Placement placement, Collection<Integer> further, Predicate<String> isUsable) {
        Planner planner = new Planner(placement.inheriting(further), isUsable);
        further.stream()
                .filter(partition -> !placement.hasChildren(partition))
                .forEach(partition -> planner.targets.putIfAbsent(partition, new ArrayList<>()));
        planner.targets.keySet().forEach(planner::fill);
        return planner.result();
    }

    private int replicas(int partition) {
        int wanted =
                partition == Placement.OWN_GROUP ? Math.max(OWN_REPLICAS_MIN, before.replicas()) : before.replicas();
        return before.replicas() == 0 ? nodes.size() : Math.min(wanted, nodes.size());
    }

    private void trim(int partition) {
        while (targets.get(partition).size() > replicas(partition)) {
            drop(partition, worst(partition));
        }
    }

    private void fill(int partition) {
        while (targets.get(partition).size() < replicas(partition)) {
            add(partition, best(partition));
        }
    }

    /** Moves replicas out of zones that have more of them than another zone would. */
    private void spread(int partition) {
        while (true) {
            String from = worst(partition);

            int crowd = neighbours(partition, from, from);
            if (nodes.stream().noneMatch(to -> isFree(partition, to) && neighbours(partition, to, from) < crowd)) {
                return;
            }
            drop(partition, from);
            add(partition, best(partition));
        }
    }

    private String worst(int partition) {
        return Collections.max(targets.get(partition), preference(partition));
    }

    private String best(int partition) {
        return nodes.stream()
                .filter(node -> isFree(partition, node))
                .min(Comparator.<String, Boolean>comparing(node -> !isUsable.test(node))
                        .thenComparing(preference(partition)))
                .orElseThrow();
    }

    private Comparator<String> preference(int partition) {
        return Comparator.<String>comparingInt(node -> neighbours(partition, node, node))
                .thenComparing(loads.order(Loads.group(partition)));
    }

    private boolean isFree(int partition, String node) {
        return !targets.get(partition).contains(node);
    }

    /** The replicas of a partition in the zone of {@code node}, except that on {@code leaving}. */
    private int neighbours(int partition, String node, String leaving) {
        String zone = before.nodes().get(node).zone();
        int count = 0;
        for (String other : targets.get(partition)) {
            boolean isBeside =
                    !zone.isEmpty() && zone.equals(before.nodes().get(other).zone());
            count += isBeside && !other.equals(leaving) ? 1 : 0;
        }
        return count;
    }

    private void level(boolean isAcrossGroups) {
        SortedMap<Integer, List<Integer>> groups = new TreeMap<>();
        targets.keySet()
                .forEach(partition -> groups.computeIfAbsent(Loads.group(partition), any -> new ArrayList<>())
                        .add(partition));
        boolean hasMoved = true;
        while (hasMoved) {
            hasMoved = false;
            for (Map.Entry<Integer, List<Integer>> group : groups.entrySet()) {
                hasMoved |= moveOne(group.getKey(), group.getValue(), isAcrossGroups);
            }
        }
    }

    /** Moves a replica from the fullest node that can give one to the emptiest that can take it. */
    private boolean moveOne(int group, List<Integer> partitions, boolean isAcrossGroups) {
        List<String> order = nodes.stream().sorted(loads.order(group)).toList();
        for (int i = order.size() - 1; i > 0; i--) {
            String from = order.get(i);
            List<Integer> own = partitions.stream()
                    .filter(partition -> !isFree(partition, from))
                    .toList();
            for (String to : order) {
                Optional<Integer> moved =
                        loads.gains(group, from, to, isAcrossGroups) ? cheapest(own, from, to) : Optional.empty();
                if (moved.isPresent()) {
                    drop(moved.get(), from);
                    add(moved.get(), to);
                    return true;
                }
            }
        }
        return false;
    }

    /** Prefers a replica that moves anyway, then a partition with few moves, which run in turn. */
    private Optional<Integer> cheapest(List<Integer> partitions, String from, String to) {
        return partitions.stream()
                .filter(partition ->
                        isFree(partition, to) && neighbours(partition, to, from) <= neighbours(partition, from, from))
                .min(Comparator.<Integer>comparingInt(partition -> cost(partition, to) - cost(partition, from))
                        .thenComparingInt(partition -> targets.get(partition).stream()
                                .mapToInt(node -> cost(partition, node))
                                .sum()));
    }

    private int cost(int partition, String node) {
        return before.partitions().get(partition).nodes().contains(node) ? 0 : 1;
    }

    private void add(int partition, String node) {
        targets.get(partition).add(node);
        loads.add(partition, node, 1);
    }

    private void drop(int partition, String node) {
        targets.get(partition).remove(node);
        loads.add(partition, node, -1);
    }

    private Placement result() {
        LeaderSpread.level(targets, nodes);
        SortedMap<Integer, Assignment> places = new TreeMap<>();
        targets.forEach((partition, target) -> places.put(
                partition,
                before.of(partition)
                        .orElseGet(() -> new Assignment(List.copyOf(target), List.of(), true))
                        .toward(target)));
        return before.with(before.nodes(), places);
    }
}

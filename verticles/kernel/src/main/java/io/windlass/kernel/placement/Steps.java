package io.windlass.kernel.placement;

import io.windlass.kernel.placement.PlacedNode.State;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The changes that the leader of the placement makes by itself, from the reports of the nodes: it
 * takes in nodes, advances moves, and lets nodes go. A partition has one move at a time, and a node
 * receives one replica at a time.
 */
final class Steps {
    private final ClusterView view;
    private final Placement before;
    private final NavigableMap<String, PlacedNode> nodes;
    private final SortedMap<Integer, Assignment> partitions;
    private final Set<String> receiving = new HashSet<>();

    private Steps(ClusterView view) {
        this.view = view;
        this.before = view.placement();
        this.nodes = new TreeMap<>(before.nodes());
        this.partitions = new TreeMap<>(before.partitions());
    }

    /**
     * The next placement; empty if nothing is due.
     *
     * @param own the settings of the leader
     * @param newId makes the id of a cluster that has no data yet
     */
    static Optional<Placement> next(ClusterView view, PlacementSettings own, Supplier<String> newId) {
        Steps steps = new Steps(view);
        if (!view.isPlaced()) {
            return steps.first(own, newId);
        }
        return view.placement().isComplete() ? steps.advance() : steps.adopt();
    }

    private Optional<Placement> first(PlacementSettings own, Supplier<String> newId) {
        Collection<NodeReport> all = view.reports().values();
        Optional<String> id = all.stream()
                .map(NodeReport::cluster)
                .filter(one -> !one.isEmpty())
                .findFirst();
        boolean isAgreed = own.nodes().stream().allMatch(view::isUsable)
                && all.stream().allMatch(one -> one.settings().replicas() == own.replicas() && one.placement() == 0);
        if (!isAgreed || (id.isEmpty() && all.stream().anyMatch(NodeReport::hasData))) {
            return Optional.empty();
        }
        admit();
        Placement empty = new Placement(1, id.orElseGet(newId), own.replicas(), nodes, partitions);
        Assignment place = new Assignment(view.replicas(Placement.OWN_GROUP), List.copyOf(nodes.keySet()), false);
        partitions.put(
                Placement.OWN_GROUP,
                place.on(place.nodes().stream().filter(nodes::containsKey).toList()));
        return Optional.of(Planner.rebalance(empty, own.replicas()));
    }

    /** Lists the partitions that exist. They lose no replica before somebody asks for that. */
    private Optional<Placement> adopt() {
        if (!nodes.keySet().stream()
                .allMatch(node -> view.isUp(node) && view.reports().get(node).placement() > 0)) {
            return Optional.empty();
        }
        admit();
        for (NodeReport report : view.reports().values()) {
            for (int partition : report.held()) {
                List<String> voters = view.replicas(partition).stream()
                        .filter(nodes::containsKey)
                        .toList();
                List<String> place =
                        voters.isEmpty() ? List.copyOf(before.nodes().keySet()) : voters;
                partitions.putIfAbsent(partition, new Assignment(place, place, voters.isEmpty()));
            }
        }
        return Optional.of(Planner.complete(before.with(nodes, partitions), List.of(), view::isUsable)
                .next());
    }

    private Optional<Placement> advance() {
        admit();
        SortedMap<Integer, Lead> leads = new TreeMap<>();
        for (int partition : partitions.keySet()) {
            view.lead(partition).ifPresent(lead -> leads.put(partition, lead));
        }
        leads.forEach((partition, lead) -> partitions.get(partition).nodes().stream()
                .filter(node -> !lead.voters().contains(node))
                .forEach(receiving::add));
        leads.forEach((partition, lead) -> partitions.put(partition, step(partitions.get(partition), lead)));
        before.nodesIn(State.LEAVING).stream()
                .filter(this::isDrained)
                .forEach(node -> nodes.put(node, nodes.get(node).in(State.REMOVED)));
        before.nodesIn(State.REMOVED).stream()
                .filter(node -> view.unaware(node).size() == view.reports().size())
                .forEach(nodes::remove);
        return Optional.of(before.with(nodes, partitions))
                .filter(after -> !after.equals(before))
                .map(Placement::next);
    }

    /**
     * A node that has seen a placement without itself and goes on is new, or has started anew on an
     * empty disk. One that was removed while it was down stops when it sees that.
     */
    private void admit() {
        view.reports().forEach((name, report) -> {
            boolean isMember = before.has(name);
            if (isMember || report.placement() == before.version()) {
                PlacementSettings own = report.settings();
                State state = isMember ? nodes.get(name).state() : State.ACTIVE;
                nodes.put(name, new PlacedNode(own.zone(), own.address(), number(name), state));
            }
        });
    }

    private int number(String node) {
        if (nodes.containsKey(node)) {
            return nodes.get(node).number();
        }
        List<Integer> taken = nodes.values().stream().map(PlacedNode::number).toList();
        return IntStream.iterate(1, n -> n + 1)
                .filter(n -> !taken.contains(n))
                .findFirst()
                .orElseThrow();
    }

    private Assignment step(Assignment place, Lead lead) {
        List<String> now = new ArrayList<>(place.nodes());
        List<String> surplus =
                now.stream().filter(node -> !place.target().contains(node)).toList();
        List<String> missing =
                place.target().stream().filter(node -> !now.contains(node)).toList();
        // The move to a node that has left the target since is given up.
        Optional<String> abandoned =
                surplus.stream().filter(node -> !lead.voters().contains(node)).findFirst();
        boolean isSettled =
                lead.learners().isEmpty() && Set.copyOf(lead.voters()).equals(Set.copyOf(now));
        if (missing.isEmpty()) {
            now.removeAll(surplus);
        } else if (isSettled || abandoned.isPresent()) {
            Optional<String> to = missing.stream()
                    .filter(node -> view.isUsable(node) && !receiving.contains(node))
                    .min(Comparator.naturalOrder());
            if (to.isPresent()) {
                Comparator<String> downFirst = Comparator.comparing(view::isUp);
                receiving.add(to.get());
                now.add(to.get());
                abandoned.or(() -> surplus.stream().sorted().min(downFirst)).ifPresent(now::remove);
            }
        }
        return place.on(now);
    }

    private boolean isDrained(String node) {
        if (before.partitions().values().stream().anyMatch(place -> place.names(node))) {
            return false;
        }
        return view.isUp(node)
                ? view.reports().get(node).held().isEmpty()
                : before.partitions().keySet().stream()
                        .allMatch(partition -> view.lead(partition)
                                .filter(lead -> !lead.has(node))
                                .isPresent());
    }
}

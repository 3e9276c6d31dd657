package io.windlass.kernel.placement;

import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The cluster as one node sees it at one moment: its newest placement, and the reports of itself
 * and the connected nodes. All of it may be stale. Immutable; any thread.
 */
public final class ClusterView {
    /** The view of a node that knows nothing yet. */
    public static final ClusterView EMPTY = new ClusterView(Placement.NONE, new TreeMap<>());

    private final Placement placement;
    private final SortedMap<String, NodeReport> reports;
    private final NavigableMap<Integer, String> leaders = new TreeMap<>();

    public ClusterView(Placement placement, SortedMap<String, NodeReport> reports) {
        this.placement = placement;
        this.reports = Collections.unmodifiableSortedMap(reports);
        reports.forEach((node, report) -> report.leads().forEach((partition, lead) -> {
            if (lead.term() > term(partition)) {
                leaders.put(partition, node);
            }
        }));
    }

    public Placement placement() {
        return placement;
    }

    /** The reports of the nodes that are up, by name. The first two releases send none. */
    public SortedMap<String, NodeReport> reports() {
        return reports;
    }

    /** Whether there is a placement; without one every node has every partition. */
    public boolean isPlaced() {
        return placement.version() > 0;
    }

    /** Whether a node is this one, or is connected and has reported. */
    public boolean isUp(String node) {
        return reports.containsKey(node);
    }

    /** The node that says that it leads a partition, in the highest term. */
    public Optional<String> leader(int partition) {
        return Optional.ofNullable(leaders.get(partition));
    }

    /** The partitions that have such a node. */
    SortedSet<Integer> led() {
        return leaders.navigableKeySet();
    }

    /** Whether most nodes are up and none of them knows a leader, so that the partition is down for all alike. */
    public boolean isDown(int partition) {
        return reports.values().stream()
                .allMatch(one -> reports.size() > one.settings().nodes().size() / 2
                        && !one.led().contains(partition));
    }

    /** The report of a partition's leader. */
    public Optional<Lead> lead(int partition) {
        return leader(partition).map(node -> reports.get(node).leads().get(partition));
    }

    /** The term of that leader; 0 if none is known. */
    public int term(int partition) {
        return lead(partition).map(Lead::term).orElse(0);
    }

    /** The nodes with a voting replica, the leader first; without a leader, the assigned ones. */
    public List<String> replicas(int partition) {
        List<String> voters = lead(partition)
                .map(Lead::voters)
                .or(() -> placement.of(partition).map(Assignment::nodes))
                .orElse(List.of());
        return Stream.concat(leader(partition).stream(), voters.stream())
                .distinct()
                .toList();
    }

    /** Whether the leader of the placement's group has reported this very placement. */
    public boolean isCurrent() {
        return placement.isComplete()
                && leader(Placement.OWN_GROUP)
                        .filter(node -> reports.get(node).placement() == placement.version())
                        .isPresent();
    }

    /** Whether a node may get replicas now: it is up, and all nodes that are up connect to it. */
    public boolean isUsable(String node) {
        return isUp(node) && unaware(node).isEmpty();
    }

    /** The newest generation that any node knows of the group with this first partition. */
    public int generation(int first) {
        return known().filter(partition ->
                        Lineage.root(partition) - Lineage.index(Lineage.root(partition)) == Lineage.root(first))
                .mapToInt(Lineage::generation)
                .max()
                .orElse(0);
    }

    /** The number of partitions that any node knows of the group with this first one, if it adds partitions. */
    public int count(int first) {
        return known().filter(partition -> partition - Lineage.index(partition) == first)
                .mapToInt(partition -> Lineage.index(partition) + 1)
                .max()
                .orElse(0);
    }

    /** The partitions that the placement or a report has, without the placement's own group. */
    public List<Integer> partitions() {
        return known().filter(partition -> partition != Placement.OWN_GROUP)
                .distinct()
                .toList();
    }

    private Stream<Integer> known() {
        return Stream.concat(
                placement.partitions().keySet().stream(),
                reports.values().stream().flatMap(one -> one.held().stream()));
    }

    /** Whether a node has switched the group of a partition off, so that it cannot move. */
    public boolean isSwitchedOff(int partition) {
        return reports.values().stream()
                .anyMatch(report -> report.settings().switchedOff().contains(partition));
    }

    /** The nodes that do not connect to {@code node}. */
    public List<String> unaware(String node) {
        return reports.keySet().stream()
                .filter(other -> !reports.get(other).settings().nodes().contains(node))
                .toList();
    }

    /** The moves that lead from the present replicas to the targets of {@code wanted}. */
    public List<Move> moves(Placement wanted) {
        List<Move> moves = new ArrayList<>();
        for (int partition : wanted.partitions().keySet()) {
            Assignment place = wanted.partitions().get(partition);
            List<String> present = replicas(partition);
            Iterator<String> from = difference(present, place.target(), place).iterator();
            Iterator<String> to = difference(place.target(), present, place).iterator();
            while (from.hasNext() || to.hasNext()) {
                Optional<String> receiver = next(to);
                OptionalInt percent = percent(partition, receiver);
                moves.add(new Move(partition, next(from), receiver, percent, isSwitchedOff(partition)));
            }
        }
        return moves;
    }

    /** Whether a node is up, has a replica that it does not call sick, and is in sync as the leader sees it. */
    public boolean isSound(int partition, String node) {
        return isUp(node)
                && reports.get(node).held().contains(partition)
                && !reports.get(node).sick().contains(partition)
                && lead(partition).filter(lead -> lead.lagging().contains(node)).isEmpty();
    }

    /** Whether a partition has a leader, and most of its voters are sound and on other nodes than {@code node}. */
    public boolean worksWithout(int partition, String node) {
        List<String> voters = replicas(partition);
        long others = voters.stream()
                .filter(one -> !one.equals(node) && isSound(partition, one))
                .count();
        return leader(partition).isPresent() && others > voters.size() / 2;
    }

    /**
     * Whether a node may delete its replica and copy it anew. The replica must have stopped a while ago, so that two
     * damaged ones do not count on each other.
     */
    public boolean canRebuild(int partition, String node) {
        return worksWithout(partition, node) && !node.equals(leaders.get(partition));
    }

    /** The nodes that should have a sound replica and have none; without a placement, {@code all} should. */
    public List<String> missing(int partition, List<String> all) {
        List<String> voters = replicas(partition);
        List<String> due = placement
                .of(partition)
                .map(place -> voters.size() < place.target().size() ? place.nodes() : voters)
                .orElse(all);
        return due.stream().filter(node -> !isSound(partition, node)).sorted().toList();
    }

    /** The number of partitions with too few sound replicas. The placement's own group counts only if no other does. */
    public long underReplicated(List<Integer> unplaced, List<String> all) {
        if (!isPlaced()) {
            return Stream.concat(unplaced.stream(), known().filter(this::isSwitchedOff))
                    .distinct()
                    .filter(partition -> !all.stream().allMatch(node -> hasCopy(partition, node)))
                    .count();
        }
        List<Integer> lacking = placement.partitions().entrySet().stream()
                .filter(one -> replicas(one.getKey()).stream()
                                .filter(node -> hasCopy(one.getKey(), node))
                                .count()
                        < Math.max(placement.replicas(), one.getValue().target().size()))
                .map(Map.Entry::getKey)
                .toList();
        return lacking.size() > 1 && lacking.contains(Placement.OWN_GROUP) ? lacking.size() - 1 : lacking.size();
    }

    /** A replica that is switched off does not run, so its files count. No other node copies them meanwhile. */
    private boolean hasCopy(int partition, String node) {
        return isSwitchedOff(partition) ? holders(partition).anyMatch(node::equals) : isSound(partition, node);
    }

    /** Whether a placed partition has no leader, and one of its nodes is down. */
    public boolean waitsForNode(int partition) {
        return leader(partition).isEmpty() && !replicas(partition).stream().allMatch(this::isUp);
    }

    /**
     * The nodes that keep their replicas now: the assigned ones, and the other voters while one of
     * those lacks files outside the log. A voter that is down might never send its files, so then
     * nobody waits.
     */
    List<String> keepers(int partition, Assignment place) {
        List<String> voters = replicas(partition);
        boolean isFilling = place.nodes().stream()
                .filter(this::isUp)
                .anyMatch(node -> !reports.get(node).isWhole(partition));
        return isFilling && voters.stream().allMatch(this::isUp)
                ? Stream.concat(place.nodes().stream(), voters.stream())
                        .distinct()
                        .toList()
                : place.nodes();
    }

    /** The nodes that are up and have files of a partition. */
    public Stream<String> holders(int partition) {
        return reports.keySet().stream().filter(node -> reports.get(node).held().contains(partition));
    }

    /** Puts the node of the step that is under way first. */
    private static List<String> difference(List<String> some, List<String> others, Assignment place) {
        return some.stream()
                .filter(node -> !others.contains(node))
                .sorted(Comparator.<String, Boolean>comparing(node ->
                                place.nodes().contains(node) != place.target().contains(node))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private OptionalInt percent(int partition, Optional<String> learner) {
        Optional<Integer> share = lead(partition)
                .flatMap(lead -> learner.map(node -> lead.learners().get(node)));
        return share.map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    private static Optional<String> next(Iterator<String> nodes) {
        return nodes.hasNext() ? Optional.of(nodes.next()) : Optional.empty();
    }

    /** Whether a replica is on its way to the place that it was given. */
    public boolean hasMoves() {
        return !moves(placement()).isEmpty();
    }
}

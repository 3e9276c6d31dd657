package io.windlass.kernel.placement;

import io.windlass.kernel.ports.memory.FreeMemory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The room that the nodes have for each partition, as one node sees it at one moment. Immutable; any thread. */
public final class ClusterMemory {
    /** The knowledge of a node that has not started. */
    public static final ClusterMemory UNKNOWN =
            new ClusterMemory("", ClusterView.EMPTY, Map.of("", NodeMemory.UNLIMITED));

    private final String self;
    private final ClusterView view;
    private final Map<String, NodeMemory> reported;
    private final MemoryForecast forecast;
    private final Map<Integer, FreeMemory> elsewhere = new TreeMap<>();
    private final Map<Integer, String> overruns = new TreeMap<>();

    /** A replica of this node. Those that come first in {@link #ORDER} stay when the heap cannot hold all. */
    private record Claim(int partition, long bytes, boolean mayStop, boolean isIncoming, boolean yields) {
        static final Comparator<Claim> ORDER = Comparator.comparing(Claim::mayStop)
                .thenComparing(Claim::isIncoming)
                .thenComparing(Claim::yields)
                .thenComparingLong(Claim::bytes);
    }

    ClusterMemory(String self, ClusterView view, Map<String, NodeMemory> reported) {
        this.self = self;
        this.view = view;
        this.reported = new TreeMap<>(reported);
        this.forecast = new MemoryForecast(reported.get(self), this.reported, view::isUp);
        Set<String> names = new TreeSet<>(reported.keySet());
        names.addAll(view.placement().nodes().keySet());
        SortedMap<String, NodeMemory> nodes = forecast.of(names, this::holds);
        NodeMemory own = nodes.remove(self);
        nodes.forEach(this::limitBy);
        if (own.used() > own.ceiling()) {
            findOverruns(own, nodes.values());
        }
    }

    /** This object, unless the view or a report has changed. */
    ClusterMemory following(String node, ClusterView newView, Map<String, NodeMemory> reports) {
        return newView.equals(view) && reports.equals(reported) ? this : new ClusterMemory(node, newView, reports);
    }

    /** The room for the tables of a partition on the fullest other node that has or will get a replica. */
    public FreeMemory elsewhere(Integer partition) {
        return elsewhere.getOrDefault(partition, FreeMemory.UNLIMITED);
    }

    /** The reason why the replica on this node must not run. */
    public Optional<String> overrun(Integer partition) {
        return Optional.ofNullable(overruns.get(partition));
    }

    /** The reason why a node has no room for the replicas that {@code wanted} gives it. */
    public Optional<String> obstacle(Placement wanted) {
        return new MoveRoom(forecast, view.placement(), wanted).obstacle();
    }

    /** A node that is down counts until it is removed, since it has to catch up. */
    private boolean holds(String node, int partition) {
        if (!view.isPlaced()) {
            return view.isUp(node)
                    || view.lead(partition).map(lead -> lead.has(node)).orElse(true);
        }
        return view.placement()
                .of(partition)
                .filter(place ->
                        view.isUp(node) ? place.names(node) : place.target().contains(node))
                .isPresent();
    }

    private void limitBy(String node, NodeMemory memory) {
        memory.parts().stream().filter(NodeMemory.Part::isLogged).forEach(part -> {
            // The excess of other parts must not stop changes in the first: their replicas give way.
            long floor = memory.hasPriority(part) ? Math.min(0, part.limit() - part.used()) : Long.MIN_VALUE;
            FreeMemory free = new FreeMemory(node, Math.max(floor, memory.free(part)));
            part.replicas().keySet().forEach(partition -> elsewhere.merge(partition, free, FreeMemory::least));
        });
    }

    /** A replica stops only if another node has room for it. So data that fits no better anywhere else still opens. */
    private void findOverruns(NodeMemory own, Collection<NodeMemory> others) {
        Set<Integer> safe = new TreeSet<>();
        others.stream()
                .filter(other -> other.used() <= other.ceiling())
                .flatMap(other -> other.parts().stream())
                .forEach(part -> safe.addAll(part.replicas().keySet()));
        List<Claim> claims = new ArrayList<>();
        own.parts().stream()
                .filter(NodeMemory.Part::isLogged)
                .forEach(part -> part.replicas().forEach((number, bytes) -> {
                    boolean isIncoming =
                            view.isPlaced() && !view.replicas(number).contains(self);
                    claims.add(new Claim(number, bytes, safe.contains(number), isIncoming, !own.hasPriority(part)));
                }));
        claims.sort(Claim.ORDER);
        long left = own.ceiling()
                - own.used()
                + claims.stream().mapToLong(Claim::bytes).sum();
        for (Claim claim : claims) {
            if (claim.mayStop() && claim.bytes() > left) {
                overruns.put(
                        claim.partition(),
                        "it needs " + MoveRoom.megabytes(claim.bytes()) + " of memory, and node " + self + " has "
                                + MoveRoom.megabytes(left) + " left: raise that node's heap, or delete data");
            } else {
                left -= claim.bytes();
            }
        }
    }
}

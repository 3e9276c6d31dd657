package io.windlass.kernel.placement;

import io.windlass.kernel.lineage.Lineage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Computes the memory of each node once its replicas have caught up. A partition counts with its largest replica, so a
 * node that lags, is down or waits for a move needs room for the data that it lacks. A node that has reported no
 * memory, as those of 0.4.0, is assumed to have the budget of this one. Immutable.
 */
final class MemoryForecast {
    private final NodeMemory own;
    private final Map<String, NodeMemory> reported;

    /** The bytes of each partition, by the name of the part. */
    private final Map<String, Map<Integer, Long>> sizes = new TreeMap<>();

    /** {@code reported} has the last report of each node, also of those that are down. */
    MemoryForecast(NodeMemory own, Map<String, NodeMemory> reported, Predicate<String> isUp) {
        this.own = own;
        this.reported = reported;
        parts(isUp)
                .forEach(part ->
                        part.replicas().forEach((number, bytes) -> sizes(part).merge(number, bytes, Math::max)));
        // A stopped replica reports 0. Old reports count only while no replica runs.
        parts(isUp.negate())
                .forEach(part -> part.replicas()
                        .forEach((number, bytes) ->
                                sizes(part).merge(number, bytes, (known, old) -> known > 0 ? known : old)));
        sizes.values().forEach(MemoryForecast::removeAncestors);
    }

    private Stream<NodeMemory.Part> parts(Predicate<String> nodes) {
        return reported.keySet().stream().filter(nodes).flatMap(node -> reported.get(node).parts().stream());
    }

    private Map<Integer, Long> sizes(NodeMemory.Part part) {
        return sizes.computeIfAbsent(part.name(), name -> new TreeMap<>());
    }

    /** A node that has missed a split still reports the parents. */
    private static void removeAncestors(Map<Integer, Long> partitions) {
        for (int partition : List.copyOf(partitions.keySet())) {
            for (int generation = 0; generation < Lineage.generation(partition); generation++) {
                partitions.remove(Lineage.in(generation, partition));
            }
        }
    }

    /** The memory of {@code nodes} if each had the partitions that {@code holds} accepts. */
    SortedMap<String, NodeMemory> of(Collection<String> nodes, BiPredicate<String, Integer> holds) {
        SortedMap<String, NodeMemory> forecast = new TreeMap<>();
        for (String node : nodes) {
            NodeMemory now = reported.getOrDefault(node, own);
            List<NodeMemory.Part> parts = now.parts().stream()
                    .map(part -> caughtUp(part, partition -> holds.test(node, partition)))
                    .toList();
            forecast.put(node, new NodeMemory(now.limit(), now.ceiling(), parts));
        }
        return forecast;
    }

    private NodeMemory.Part caughtUp(NodeMemory.Part part, Predicate<Integer> holds) {
        SortedMap<Integer, Long> replicas = new TreeMap<>();
        sizes.getOrDefault(part.name(), Map.of()).forEach((partition, bytes) -> {
            if (holds.test(partition)) {
                replicas.put(
                        partition, part.isLogged() ? bytes : part.replicas().getOrDefault(partition, bytes));
            }
        });
        return part.with(replicas);
    }
}

package io.windlass.kernel.placement;

import io.windlass.kernel.ports.memory.PartMemory;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks the memory of the nodes that get replicas. Moves must not leave a partition short of memory, unless it had no
 * more room before: so a full cluster can still add and replace nodes.
 */
record MoveRoom(MemoryForecast forecast, Placement present, Placement wanted) {
    /** The heaps of equal machines differ by less than this fraction. */
    private static final int TOLERANCE = 100;

    private static final double MEGABYTE = 1e6;

    Optional<String> obstacle() {
        List<String> receivers = wanted.nodes().keySet().stream()
                .filter(node -> wanted.partitions().keySet().stream()
                        .anyMatch(
                                partition -> isTarget(wanted, node, partition) && !isTarget(present, node, partition)))
                .toList();
        var before = forecast.of(present.nodes().keySet(), (node, partition) -> isTarget(present, node, partition));
        var after = forecast.of(receivers, (node, partition) -> isTarget(wanted, node, partition));
        var meanwhile = forecast.of(
                receivers,
                (node, partition) ->
                        wanted.of(partition).filter(place -> place.names(node)).isPresent());
        return receivers.stream()
                .flatMap(node -> shortage(after.get(node), before.values())
                        .or(() -> overrun(meanwhile.get(node)))
                        .map(need -> "node " + node + " would need " + need)
                        .stream())
                .findFirst();
    }

    private static boolean isTarget(Placement placement, String node, int partition) {
        return placement
                .of(partition)
                .filter(place -> place.target().contains(node))
                .isPresent();
    }

    private static Optional<String> shortage(NodeMemory node, Collection<NodeMemory> before) {
        for (NodeMemory.Part part : node.parts()) {
            long free = node.free(part);
            long room = PartMemory.largestHolder(part.used() + free);
            if (part.used() > room
                    && part.replicas().keySet().stream()
                            .anyMatch(partition ->
                                    free + part.limit() / TOLERANCE < leastFree(before, part.name(), partition))) {
                return Optional.of(megabytes(part.used()) + " of memory for " + part.name() + ", and has room for "
                        + megabytes(room));
            }
        }
        return Optional.empty();
    }

    private static long leastFree(Collection<NodeMemory> nodes, String name, int partition) {
        return nodes.stream()
                .flatMapToLong(node -> node.parts().stream()
                        .filter(part ->
                                part.name().equals(name) && part.replicas().containsKey(partition))
                        .mapToLong(node::free))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** A node may get its new replicas before it loses old ones. */
    private static Optional<String> overrun(NodeMemory node) {
        return node.used() > node.ceiling()
                ? Optional.of(megabytes(node.used()) + " of memory during the moves, and has room for "
                        + megabytes(node.ceiling()))
                : Optional.empty();
    }

    static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f MB", Math.max(0, bytes) / MEGABYTE);
    }
}

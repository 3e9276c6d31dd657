package io.windlass.kernel.placement;

import io.windlass.kernel.lineage.Lineage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The node that should lead a partition: the first of its target, or without a placement its turn among all nodes.
 * Partitions that send each other much do better on one node, so they may follow the lowest one on the same nodes.
 *
 * @param all the names of all nodes
 */
public record SharedLead(ClusterView view, List<String> all) {
    /** The node that should lead a partition that follows no other. */
    public String home(int partition) {
        return view.placement()
                .of(partition)
                .map(place -> place.target().get(0))
                .orElseGet(() -> all.stream().sorted().toList().get((partition - 1) % all.size()));
    }

    /** The lowest partition of the group on the same nodes; the partition itself while the group keeps one busy. */
    public int followed(int partition) {
        int first = partition - Lineage.index(partition);
        Set<String> nodes = nodes(partition);
        boolean isBusy = nodes.stream()
                .filter(view::isUp)
                .flatMap(node -> view.reports().get(node).busy().stream())
                .anyMatch(busy -> busy - Lineage.index(busy) == first);
        return isBusy
                ? partition
                : IntStream.range(first, partition)
                        .filter(other -> nodes(other).equals(nodes))
                        .findFirst()
                        .orElse(partition);
    }

    /** Whether its home leads a partition. A node that is sick or has handed over does not. */
    public boolean isAtHome(int partition) {
        return view.leader(partition).equals(Optional.of(home(partition)));
    }

    /** Whether a node wants no lead, since it has handed over for maintenance. */
    public boolean isResting(String node) {
        return view.isUp(node) && view.reports().get(node).isResting();
    }

    private Set<String> nodes(int partition) {
        return Set.copyOf(view.placement().of(partition).map(Assignment::target).orElse(all));
    }
}

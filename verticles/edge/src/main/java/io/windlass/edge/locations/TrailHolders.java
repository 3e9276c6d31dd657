package io.windlass.edge.locations;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.spi.locations.Trails;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;

/**
 * The places of the partitions of users.
 *
 * @param self this node
 * @param others all other nodes, a live view
 * @param partitions the numbers of the founding ones, in order
 * @param replicas the nodes that have a partition or are getting it; none without a placement
 * @param wholeFrom see {@link Route#partition(int, int)}
 */
public record TrailHolders(
        String self,
        List<String> others,
        List<Integer> partitions,
        IntFunction<List<String>> replicas,
        IntSupplier wholeFrom) {
    int of(Trails.Thing thing) {
        return partitions.get(Route.whole(thing.tenant(), thing.name())
                .partition(partitions.size(), wholeFrom.getAsInt())
                .orElseThrow());
    }

    List<String> otherReplicas(int partition) {
        return replicas.apply(partition).stream()
                .filter(node -> !node.equals(self))
                .toList();
    }
}

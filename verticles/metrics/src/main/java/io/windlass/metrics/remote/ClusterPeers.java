package io.windlass.metrics.remote;

import io.windlass.kernel.ports.ReplicaLink;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The nodes of a cluster, as metrics see them.
 *
 * @param node the name of this one
 * @param others the names of the other nodes; empty for a single node
 * @param links the links to the other nodes, by number
 * @param leader the node that scrapes and evaluates rules, as far as is known here
 */
public record ClusterPeers(
        String node,
        List<String> others,
        IntFunction<ReplicaLink> links,
        Supplier<Optional<String>> leader) {

    /** Whether this node scrapes and evaluates rules. */
    public boolean isLeading() {
        return leader.get().filter(node::equals).isPresent();
    }
}

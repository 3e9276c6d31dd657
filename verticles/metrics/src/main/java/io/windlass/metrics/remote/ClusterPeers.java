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
 * @param others the names of the other nodes, a live view; empty for a single node
 * @param links the links to the other nodes, by number
 * @param leader the node that scrapes and evaluates rules, as far as is known here
 * @param placed the nodes that keep the samples; none if all do
 */
public record ClusterPeers(
        String node,
        List<String> others,
        IntFunction<ReplicaLink> links,
        Supplier<Optional<String>> leader,
        Supplier<List<String>> placed) {
    /** Nodes that all keep the samples. */
    public ClusterPeers(
            String node, List<String> others, IntFunction<ReplicaLink> links, Supplier<Optional<String>> leader) {
        this(node, others, links, leader, List::of);
    }

    /** The same nodes, of which only those that {@code holders} names keep the samples. */
    public ClusterPeers placedOn(Supplier<List<String>> holders) {
        return new ClusterPeers(node, others, links, leader, holders);
    }

    /** Whether a node keeps the samples. */
    public boolean holds(String name) {
        List<String> holders = placed.get();
        return holders.isEmpty() || holders.contains(name);
    }

    /** Whether this node scrapes and evaluates rules. */
    public boolean isLeading() {
        return leader.get().filter(node::equals).isPresent();
    }
}

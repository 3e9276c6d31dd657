package io.windlass.metrics.remote;

import io.windlass.edge.cluster.PeerCalls;
import io.windlass.kernel.ports.ReplicaLink;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The nodes of a cluster, as metrics see them.
 *
 * @param node the name of this one
 * @param others the names of the other nodes, a live view; empty for a single node
 * @param samples carries the copies of samples
 * @param api carries the requests that another node answers
 * @param leader the node that scrapes and evaluates rules, as far as is known here
 * @param placed the nodes that keep the samples; none if all do
 */
public record ClusterPeers(
        String node,
        List<String> others,
        ReplicaLink samples,
        PeerCalls api,
        Supplier<Optional<String>> leader,
        Supplier<List<String>> placed) {

    /** Whether a node keeps the samples. */
    public boolean holds(String name) {
        List<String> holders = placed.get();
        return holders.isEmpty() || holders.contains(name);
    }

    /** Whether this node has a replica, and reaches too few of the others for a majority. */
    public boolean isInMinority() {
        return isInMinority(api::isReachable);
    }

    boolean isInMinority(Predicate<String> isReachable) {
        List<String> peers = others.stream().filter(this::holds).toList();
        return holds(node) && 2 * (1 + peers.stream().filter(isReachable).count()) <= 1 + peers.size();
    }

    /** Whether this node scrapes and evaluates rules. */
    public boolean isLeading() {
        return leader.get().filter(node::equals).isPresent();
    }

    /** Whether this node has a replica, and reaches no leader. */
    public boolean isLeaderless() {
        return holds(node)
                && !isLeading()
                && leader.get().filter(api::isReachable).isEmpty();
    }
}

package io.windlass.edge.kafkawire;

import io.windlass.edge.listener.Address;
import io.windlass.kernel.endpoint.Route;
import java.util.List;
import java.util.Optional;

/** The cluster nodes that serve Kafka's clients, as seen by this node. Any thread. */
@FunctionalInterface
public interface WireNodes {

    /**
     * A node.
     *
     * @param number its broker id
     */
    record Node(int number, Address address) {}

    /**
     * The nodes that can be reached.
     *
     * @param leaders of the partitions of the group, in order; other nodes forward requests to them
     */
    record Reachable(List<Node> all, List<Node> leaders) {
        Node leader(Route route) {
            return leaders.get(route.partition(leaders.size()).orElseThrow());
        }

        Node controller() {
            return leaders.get(0);
        }
    }

    /** The nodes to advertise to clients; empty if this is the only one. */
    Optional<Reachable> now();
}

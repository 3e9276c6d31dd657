package io.windlass.edge.kafkawire;

import io.windlass.edge.listener.Address;
import io.windlass.kernel.endpoint.Route;
import java.util.List;
import java.util.Optional;

/** The cluster nodes that serve Kafka's clients, as seen by this node. Any thread. */
public interface WireNodes {

    /**
     * A node.
     *
     * @param number its broker id
     */
    record Node(int number, Address address) {}

    /**
     * A partition of the group.
     *
     * @param leader its leader; while none is known this node, which forwards requests
     * @param replicas the broker ids of its replicas
     * @param live those that can be reached
     */
    record Log(Node leader, List<Integer> replicas, List<Integer> live) {}

    /** This node, the nodes that can be reached, and the partitions of the group in order. */
    record Reachable(Node self, List<Node> all, List<Log> logs, int founded) {
        Log log(Route route) {
            // Any node takes the requests for a log that this one has yet to add.
            return logs.get(route.partition(founded).orElseThrow() % logs.size());
        }

        Node controller() {
            return logs.get(0).leader;
        }

        /** The number of copies that every message gets. */
        int replicas() {
            return Math.max(
                    1, logs.stream().mapToInt(log -> log.replicas.size()).min().orElseThrow());
        }
    }

    /** The nodes to advertise to clients; empty if this is the only one. */
    Optional<Reachable> now();

    /** The id of the cluster, the same on all its nodes. */
    String clusterId();

    /** The nodes for a client that has reached this one at {@code here}. */
    default Reachable from(Address here) {
        Node node = new Node(1, here);
        return now().orElseGet(
                        () -> new Reachable(node, List.of(node), List.of(new Log(node, List.of(1), List.of(1))), 1));
    }
}

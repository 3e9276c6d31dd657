package io.windlass.server.partitions;

import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.kafkawire.WireNodes;
import io.windlass.edge.listener.Address;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.replica.ReplicaStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Advertises the cluster's nodes to Kafka clients, so that they can fail over.
 *
 * @param partitions this node's partitions
 * @param group the queue's group
 * @param self the name of this node
 * @param addresses each node's Kafka protocol address, by name; empty on a standalone node
 * @param isReachable whether another node is connected
 */
public record QueueNodes(
        NodePartitions partitions,
        PartitionGroup group,
        String self,
        Map<String, Address> addresses,
        Predicate<String> isReachable)
        implements WireNodes {
    public static QueueNodes of(
            NodeConfig config, NodePartitions partitions, Optional<PeerNetwork> peers) {
        return new QueueNodes(
                partitions,
                config.groups().of(GroupKind.QUEUE),
                config.peers().node(),
                addresses(config),
                name -> peers.map(others -> others.isReachable(name)).orElse(false));
    }

    /** Broker ids follow the order of node names, so they are the same on every node. */
    @Override
    public Optional<Reachable> now() {
        List<Node> all = new ArrayList<>();
        Map<String, Node> byName = new TreeMap<>();
        int number = 0;
        for (Map.Entry<String, Address> one : new TreeMap<>(addresses).entrySet()) {
            number++;
            if (one.getKey().equals(self) || isReachable.test(one.getKey())) {
                Node node = new Node(number, one.getValue());
                all.add(node);
                byName.put(one.getKey(), node);
            }
        }
        Node here = byName.get(self);
        if (here == null) {
            return Optional.empty();
        }
        List<Node> leaders = new ArrayList<>(Collections.nCopies(group.partitions(), here));
        for (ReplicaStatus status : partitions.standings(group)) {
            status.leader()
                    .map(byName::get)
                    .ifPresent(leader -> leaders.set(status.partition() - group.first(), leader));
        }
        return Optional.of(new Reachable(all, leaders));
    }

    private static Map<String, Address> addresses(NodeConfig config) {
        int port = config.queue().wire().map(wire -> wire.address().port()).orElse(0);
        return config.queue()
                .advertised()
                .map(address -> Map.of(config.peers().node(), address))
                .orElseGet(() -> config.peers().alike(port));
    }
}

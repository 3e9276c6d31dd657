package io.windlass.server.partitions;

import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.kafkawire.WireNodes;
import io.windlass.edge.listener.Address;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import java.util.ArrayList;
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
        List<Log> logs = new ArrayList<>();
        for (int partition : group.numbers()) {
            Optional<PartitionVerticle> log = partitions.partition(partition);
            List<String> replicas = log.map(PartitionVerticle::replicas).orElse(List.of(self));
            logs.add(
                    new Log(
                            log.flatMap(one -> one.leadership().leader().node())
                                    .map(byName::get)
                                    .orElse(here),
                            numbers(replicas),
                            numbers(replicas.stream().filter(byName::containsKey).toList())));
        }
        return Optional.of(new Reachable(all, logs));
    }

    private List<Integer> numbers(List<String> nodes) {
        List<String> names = addresses.keySet().stream().sorted().toList();
        return nodes.stream().filter(names::contains).map(name -> names.indexOf(name) + 1).toList();
    }

    private static Map<String, Address> addresses(NodeConfig config) {
        int port = config.queue().wire().map(wire -> wire.address().port()).orElse(0);
        return config.queue()
                .advertised()
                .map(address -> Map.of(config.peers().node(), address))
                .orElseGet(() -> config.peers().alike(port));
    }
}

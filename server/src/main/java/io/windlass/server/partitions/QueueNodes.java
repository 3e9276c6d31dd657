package io.windlass.server.partitions;

import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.kafkawire.WireNodes;
import io.windlass.edge.listener.Address;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.placement.Placement;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.Groups;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Advertises the cluster's nodes to Kafka clients, so that they can fail over.
 *
 * @param partitions this node's partitions
 * @param groups those of the node
 * @param self the name of this node
 * @param addresses finds each node's Kafka protocol address, by name; none on a standalone node
 * @param isReachable whether another node is connected
 * @param cluster gives the id of the cluster
 */
public record QueueNodes(
        NodePartitions partitions,
        Groups groups,
        String self,
        Function<Placement, Map<String, Address>> addresses,
        Predicate<String> isReachable,
        Supplier<String> cluster)
        implements WireNodes {
    public static QueueNodes of(
            NodeConfig config, NodePartitions partitions, Optional<PeerNetwork> peers, Supplier<String> cluster) {
        return new QueueNodes(
                partitions,
                config.groups(),
                config.peers().node(),
                placement -> addresses(config, placement, peers),
                name -> peers.map(others -> others.isReachable(name)).orElse(false),
                cluster);
    }

    @Override
    public String clusterId() {
        return cluster.get();
    }

    @Override
    public Optional<Reachable> now() {
        List<Node> all = new ArrayList<>();
        Map<String, Node> byName = new TreeMap<>();
        Placement placement = partitions.cluster().placement();
        Map<String, Address> places = new TreeMap<>(addresses.apply(placement));
        Map<String, Integer> ids = brokerIds(places.keySet(), placement);
        for (Map.Entry<String, Address> one : places.entrySet()) {
            if (ids.containsKey(one.getKey()) && (one.getKey().equals(self) || isReachable.test(one.getKey()))) {
                Node node = new Node(ids.get(one.getKey()), one.getValue());
                all.add(node);
                byName.put(one.getKey(), node);
            }
        }
        Node here = byName.get(self);
        if (here == null) {
            return Optional.empty();
        }
        List<Log> logs = new ArrayList<>();
        PartitionGroup group = partitions.forks().shown(groups.of(GroupKind.QUEUE));
        for (int partition : group.numbers()) {
            Optional<PartitionVerticle> log = partitions.partition(partition);
            List<String> replicas = log.map(PartitionVerticle::replicas).orElse(List.of(self));
            logs.add(new Log(
                    log.flatMap(one -> one.leadership().leader().node())
                            .map(byName::get)
                            .orElse(here),
                    numbers(replicas, ids),
                    numbers(replicas.stream().filter(byName::containsKey).toList(), ids)));
        }
        return Optional.of(new Reachable(here, all, logs, group.in(0).partitions()));
    }

    /**
     * The ids are the same on every node: those of the placement, or else the order of the names.
     */
    private static Map<String, Integer> brokerIds(Set<String> sorted, Placement placement) {
        Map<String, Integer> ids = new TreeMap<>();
        for (String name : sorted) {
            if (placement.version() == 0) {
                ids.put(name, ids.size() + 1);
            } else if (placement.has(name)) {
                ids.put(name, placement.nodes().get(name).number());
            }
        }
        return ids;
    }

    private static List<Integer> numbers(List<String> nodes, Map<String, Integer> ids) {
        return nodes.stream().filter(ids::containsKey).map(ids::get).toList();
    }

    private static Map<String, Address> addresses(NodeConfig config, Placement placement, Optional<PeerNetwork> peers) {
        int port = config.queue().wire().map(wire -> wire.address().port()).orElse(0);
        Map<String, Address> all = new TreeMap<>(config.peers().alike(port, placement));
        peers.ifPresent(others -> all.putAll(others.brokers()));
        config.queue().advertised().ifPresent(own -> all.put(config.peers().node(), own));
        return all;
    }
}

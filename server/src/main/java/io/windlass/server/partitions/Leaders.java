package io.windlass.server.partitions;

import io.windlass.edge.binary.LeaderMap;
import io.windlass.edge.binary.Moved;
import io.windlass.edge.listener.Address;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.Groups;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.config.PeerConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells clients of the binary protocol which nodes lead.
 *
 * @param partitions this node's partitions
 * @param groups has the one that decides transfers
 * @param peers the nodes
 * @param port this node's port of the binary protocol
 */
public record Leaders(NodePartitions partitions, Groups groups, PeerConfig peers, int port) implements LeaderMap {
    /** The leaders of a node with this config. */
    public static Leaders of(NodeConfig config, NodePartitions partitions) {
        int port = config.binary().settings().address().port();
        return new Leaders(partitions, config.groups(), config.peers(), port);
    }

    /** The epoch is the sum of all terms; terms only rise, also in the children of a split, so it orders the maps. */
    @Override
    public Optional<Moved> now() {
        Map<String, Address> nodes = peers.alike(port, partitions.cluster().placement());
        Map<Integer, Long> terms = new HashMap<>();
        partitions.standings().forEach(standing -> terms.put(standing.partition(), (long) standing.term()));
        List<Moved.Place> places = new ArrayList<>();
        PartitionGroup money = groups.of(GroupKind.MONEY);
        long epoch = 0;
        for (int i = 0; i < money.partitions(); i++) {
            int number = money.first() + i;
            Optional<Address> leader = partitions.leader(number).map(nodes::get);
            if (leader.isEmpty()) {
                return Optional.empty();
            }
            int first = Slots.first(i, money.partitions());
            int last = Slots.first(i + 1, money.partitions()) - 1;
            places.add(new Moved.Place(
                    first, last, leader.get().port(), leader.get().host()));
            epoch += Math.max(
                    terms.getOrDefault(number, 0L), partitions.cluster().term(number));
        }
        return Optional.of(new Moved(epoch, places));
    }
}

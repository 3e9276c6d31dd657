package io.windlass.kernel.placement;

import java.util.List;

/**
 * The settings of one node that concern the placement.
 *
 * @param node its name
 * @param zone its zone; empty for none
 * @param address its peer port as {@code host:port}
 * @param version the version of its software
 * @param nodes the names of all nodes that it connects to, and its own
 * @param replicas the wanted number of replicas of a partition; 0 for one on every node
 * @param bytesPerSecond the rate at which a new replica copies old data
 * @param switchedOff the partitions of the groups that it does not open
 */
public record PlacementSettings(
        String node,
        String zone,
        String address,
        String version,
        List<String> nodes,
        int replicas,
        long bytesPerSecond,
        List<Integer> switchedOff) {
    PlacementSettings connectedTo(List<String> all) {
        return new PlacementSettings(node, zone, address, version, all, replicas, bytesPerSecond, switchedOff);
    }
}

package io.windlass.kernel.placement;

import java.util.List;

/**
 * The settings of one node that concern the placement.
 *
 * @param node its name
 * @param zone its zone; empty for none
 * @param version the version of its software
 * @param nodes the names of all nodes that it connects to, and its own
 * @param replicas the wanted number of replicas of a partition; 0 for one on every node
 * @param bytesPerSecond the rate at which a new replica copies old data
 */
public record PlacementSettings(
        String node,
        String zone,
        String version,
        List<String> nodes,
        int replicas,
        long bytesPerSecond) {}

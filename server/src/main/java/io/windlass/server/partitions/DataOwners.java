package io.windlass.server.partitions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Which cluster's data each node has, and whether they can work together. A cluster is named by an
 * id, which a restored node regenerates when it starts for the first time.
 *
 * @param own the id that this node has, empty for a node without data
 * @param isRestoring whether this node was restored from a backup and a majority does not have its
 *     data yet
 * @param others the ids of all other nodes by name; empty for one without data, or not yet
 *     connected
 */
record DataOwners(String own, boolean isRestoring, Map<String, String> others) {
    private static final String EMPTY_HERE = "empty data.dir of this node and start it: it gets everything from them";

    /**
     * Returns the conflict that must stop this node, with its remedy. A restored node can start
     * only with empty peers, and a node with old data cannot join a new cluster.
     */
    Optional<String> mistake() {
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Map<String, List<String>> strangers = new TreeMap<>(others)
                .entrySet().stream()
                        .filter(other -> !other.getValue().isEmpty())
                        .filter(other -> !other.getValue().equals(own))
                        .collect(Collectors.groupingBy(
                                Map.Entry::getValue, Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
        if (isRestoring && !strangers.isEmpty()) {
            List<String> names =
                    strangers.values().stream().flatMap(List::stream).sorted().toList();
            return Optional.of("this node has the copy of a backup, and "
                    + named(names)
                    + " data of another cluster. To begin again from the backup, stop all"
                    + " nodes, empty data.dir of all but one that has the copy, and start"
                    + " all. To go on with the data of the others, "
                    + EMPTY_HERE);
        }
        return strangers.values().stream()
                .filter(names -> isMost(names.size()))
                .findFirst()
                .map(names -> named(names)
                        + " data of another cluster than this node, one that began"
                        + " later from a backup or on empty disks. To join them, "
                        + EMPTY_HERE);
    }

    /** Whether a majority has the same data as this node. */
    boolean areMostHere() {
        return isMost(1 + (int) others.values().stream().filter(own::equals).count());
    }

    private boolean isMost(int nodes) {
        return nodes > (others.size() + 1) / 2;
    }

    private static String named(List<String> nodes) {
        return nodes.size() == 1 ? "node " + nodes.get(0) + " has" : "nodes " + String.join(", ", nodes) + " have";
    }
}

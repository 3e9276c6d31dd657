package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.Directory;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The directory of nodes of one process.
 *
 * @param node whose view it is
 * @param leaders by partition, the same for all nodes
 */
public record JoinedDirectory(String node, Map<Integer, String> leaders) implements Directory {
    public JoinedDirectory() {
        this("", new ConcurrentHashMap<>());
    }

    public Directory of(String name) {
        return new JoinedDirectory(name, leaders);
    }

    @Override
    public void announce(int partition, int term) {
        leaders.put(partition, node);
    }

    @Override
    public Optional<String> leader(int partition) {
        return Optional.ofNullable(leaders.get(partition));
    }

    @Override
    public void stop() {}
}

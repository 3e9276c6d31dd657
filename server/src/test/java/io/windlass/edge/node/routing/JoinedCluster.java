package io.windlass.edge.node.routing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Three nodes, a, b and c, of which a leads all partitions at first. */
final class JoinedCluster implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 20;
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    final JoinedPeers peers = new JoinedPeers();
    private final JoinedDirectory leaders = new JoinedDirectory();
    private final List<ChosenGroup> groups = new ArrayList<>();
    private final Map<String, JoinedNode> nodes = new LinkedHashMap<>();

    JoinedCluster(Path directory, int partitions) throws IOException, InterruptedException {
        this(directory, partitions, WAIT_NANOS);
    }

    /** With another wait budget of commands and reads. */
    JoinedCluster(Path directory, int partitions, long waitNanos) throws IOException, InterruptedException {
        for (int i = 0; i < partitions; i++) {
            groups.add(new ChosenGroup());
        }
        for (String name : List.of("a", "b", "c")) {
            Path own = directory.resolve(name);
            JoinedNode node = new JoinedNode(name, own, groups, peers.of(name), leaders.of(name), waitNanos);
            nodes.put(name, node);
            peers.join(name, node);
        }
        groups.forEach(group -> group.lead("a"));
        if (!node("a").leads.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError("nobody leads");
        }
        nodes.values().forEach(JoinedNode::open);
    }

    JoinedNode node(String name) {
        return nodes.get(name);
    }

    /** The replicas of a partition, from 1. */
    ChosenGroup group(int partition) {
        return groups.get(partition - 1);
    }

    @Override
    public void close() throws IOException {
        groups.forEach(ChosenGroup::end);
        for (JoinedNode node : nodes.values()) {
            node.close();
        }
    }
}

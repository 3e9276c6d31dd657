package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.windlass.edge.node.hosting.ParentRows;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.server.replica.NodePartition;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the rows of the parents in a split until their children start. Thread-safe. */
final class Inheritances {
    private final Map<Integer, ParentRows> byChild = new ConcurrentHashMap<>();

    /** Ends a parent, and keeps its rows for its descendants in a generation. */
    Future<Void> retire(NodePartition parent, int generation) {
        int number = parent.verticle().settings().number();
        return parent.retire(
                rows -> Lineage.descendants(number, generation).forEach(child -> byChild.put(child, rows)));
    }

    /** The place of the last frame in the rows that a child inherits. */
    Optional<FrameLocation> lastCommitted(int child) {
        return Optional.ofNullable(byChild.get(child))
                .map(parent -> parent.rows().place());
    }

    /** Passes the rows on to a child whose first replica starts. */
    void passTo(PartitionVerticle child) {
        Optional.ofNullable(byChild.remove(child.settings().number())).ifPresent(child::inherit);
    }

    /** Drops the rows of a child that does not start from its parent's files. */
    void forget(int child) {
        byChild.remove(child);
    }
}

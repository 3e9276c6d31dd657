package io.windlass.edge.node.routing;

import io.vertx.core.Future;
import java.util.List;

/** Creates the groups of a node, by name. Any thread. */
@FunctionalInterface
public interface GroupFounder {
    /** Creates a group, or joins it if other nodes have it. Ignores repeated calls. */
    void found(String group);

    /**
     * The numbers that the partitions of a group would get; none if any node has begun to create it. Fails with a
     * sentence for the client if a node that may have it does not answer.
     */
    default Future<List<Integer>> unfounded(String group) {
        return Future.succeededFuture(List.of());
    }
}

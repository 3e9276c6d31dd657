package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;

/**
 * Work for a node that has a replica of a partition. It is a record of plain data, and so is its
 * result; see {@link io.windlass.kernel.query.Lookup}.
 *
 * @param <T> the result
 */
interface RelayTask<T> {
    /**
     * The node that runs a task.
     *
     * @param patience ends when the caller waits no longer for news
     */
    record Host(
            NodeService service,
            Questions questions,
            PartitionVerticle partition,
            RelaySessions sessions,
            SharedWait patience) {}

    /** Runs on the loop of relayed tasks; {@code onResult} takes the result on any thread. */
    void run(Host host, ReplyWay<T> onResult);

    /** Whether another node may run it after one has fallen silent. */
    default boolean isRepeatable() {
        return true;
    }

    /** Whether it may wait for news, so that a caller who stops waiting has to say so. */
    default boolean mayWait() {
        return false;
    }
}

package io.windlass.kernel.partition;

import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.UserRoutes;

/**
 * The shared tables that the partitions of a node have published for readers of requests. Any
 * thread.
 */
public interface Published extends SharedTable.Source {
    /** Whether the node serves requests yet. Shared tables are available from then on. */
    default boolean isOpen() {
        return true;
    }

    /** The newest shared table of a type that a partition has published. */
    @Override
    <T extends SharedTable> T shared(Class<T> type);

    /** The node's wall clock, in nanoseconds since 1970. */
    long timeNanos();

    /** The system's time, by which signatures and tokens are dated. */
    default long systemNanos() {
        return timeNanos();
    }

    /** The routes of the other systems. */
    default UserRoutes routes() {
        return UserRoutes.NONE;
    }
}

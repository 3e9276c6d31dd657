package io.windlass.edge.node.routing;

import io.windlass.kernel.endpoint.SharedTable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Publishes the shared tables to all threads.
 *
 * <p>The group's lowest partition decides and numbers a change; {@link
 * io.windlass.kernel.partition.Alignment} propagates it to the others. Request handlers read the
 * version of the partition that is furthest behind, so that no request uses what some partition
 * does not know yet.
 */
final class SharedTables {
    private final Map<Class<?>, Map<Integer, SharedTable>> published = new ConcurrentHashMap<>();
    private final Map<Class<?>, SharedTable> newest = new ConcurrentHashMap<>();

    /**
     * Records a committed table version. Older versions, which a restarting partition reports while
     * it replays its log, are ignored. Any thread.
     */
    synchronized void published(int partition, SharedTable table) {
        Map<Integer, SharedTable> versions =
                published.computeIfAbsent(table.getClass(), type -> new ConcurrentHashMap<>());
        versions.merge(partition, table, (old, now) -> old.number() > now.number() ? old : now);
        SharedTable behind = table;
        for (SharedTable version : versions.values()) {
            behind = version.number() < behind.number() ? version : behind;
        }
        newest.put(table.getClass(), behind);
    }

    /** The version that every partition knows. */
    <T extends SharedTable> T get(Class<T> type) {
        return type.cast(newest.get(type));
    }
}

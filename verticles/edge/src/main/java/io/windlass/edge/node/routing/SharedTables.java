package io.windlass.edge.node.routing;

import io.windlass.kernel.endpoint.SharedTable;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Publishes the shared tables to all threads: those of this node's replicas, and those that relayed
 * tasks bring along.
 *
 * <p>The group's lowest partition decides and numbers a change; {@link
 * io.windlass.kernel.partition.Alignment} propagates it to the others. Request handlers read the
 * version of the partition that is furthest behind, so that no request uses what some partition
 * does not know yet.
 */
final class SharedTables {
    private final Map<Class<?>, Map<Integer, SharedTable>> published = new ConcurrentHashMap<>();
    private final Map<Class<?>, SharedTable> newest = new ConcurrentHashMap<>();
    private final Map<Integer, Set<Runnable>> waiting = new HashMap<>();
    private final Set<Integer> ended = new HashSet<>();
    private final HostedGroups groups;

    SharedTables(HostedGroups groups) {
        this.groups = groups;
    }

    /**
     * Records a committed table version. Older versions, which a restarting partition reports while
     * it replays its log, are ignored. Any thread.
     */
    synchronized void published(int partition, SharedTable table) {
        if (ended.contains(partition)) {
            return;
        }
        if (table.partitions() > 0) {
            groups.require(partition, table.partitions());
        }
        long before = version(partition);
        Map<Integer, SharedTable> versions =
                published.computeIfAbsent(table.getClass(), type -> new ConcurrentHashMap<>());
        versions.merge(partition, table, (old, now) -> old.number() > now.number() ? old : now);
        Comparator<SharedTable> order = Comparator.comparingLong(SharedTable::number);
        newest.put(
                table.getClass(),
                table.needsAllPartitions()
                        ? Collections.min(versions.values(), order)
                        : Collections.max(versions.values(), order));
        if (version(partition) > before && waiting.containsKey(partition)) {
            waiting.remove(partition).forEach(Runnable::run);
        }
    }

    /**
     * The heir begins with the tables of its parent, so that no version goes back. Other children may lack a table, and
     * must not hold its version back.
     */
    synchronized void split(int parent, int heir) {
        ended.add(parent);
        for (Map<Integer, SharedTable> versions : published.values()) {
            Optional.ofNullable(versions.remove(parent)).ifPresent(table -> versions.putIfAbsent(heir, table));
        }
    }

    /** The version that every partition knows. */
    <T extends SharedTable> T get(Class<T> type) {
        return type.cast(newest.get(type));
    }

    /** A number from 1 on that grows with every change of a partition's tables. */
    long version(int partition) {
        return 1 + of(partition).mapToLong(SharedTable::number).sum();
    }

    /** The tables of a partition if their {@link #version} is higher than the given one. */
    List<SharedTable> newerThan(int partition, long version) {
        return version(partition) > version ? of(partition).toList() : List.of();
    }

    /** Runs {@code task} once the version is higher than the given one; the result cancels that. */
    synchronized Runnable await(int partition, long version, Runnable task) {
        if (version(partition) > version) {
            task.run();
        } else {
            waiting.computeIfAbsent(partition, none -> new HashSet<>()).add(task);
        }
        return () -> forget(partition, task);
    }

    private synchronized void forget(int partition, Runnable task) {
        waiting.getOrDefault(partition, new HashSet<>()).remove(task);
    }

    /** A feature without tables publishes a placeholder that is no record. */
    private Stream<SharedTable> of(int partition) {
        return published.values().stream()
                .map(versions -> versions.get(partition))
                .filter(table -> table instanceof Record);
    }

    /** Provides the table of a group without events, until a partition publishes one. */
    void initial(SharedTable table) {
        newest.putIfAbsent(table.getClass(), table);
    }
}

package io.windlass.server.partitions;

import io.windlass.kernel.placement.NodeMemory;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.MemoryBudget;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.replica.PartitionWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Measures this node's memory for the other nodes. */
final class MemoryReport {
    /** Leaders admit less data than this share of the heap, even with all overdrafts. */
    private static final int CEILING_PERCENT = 75;

    private MemoryReport() {}

    static NodeMemory of(MemoryBudget budget, List<PartitionWatch> replicas) {
        List<NodeMemory.Part> parts = new ArrayList<>();
        budget.data().forEach((part, memory) -> {
            if (memory.limit() > 0) {
                parts.add(part(part, memory, replicas));
            }
        });
        return new NodeMemory(budget.lasting().limit(), budget.heapBytes() / 100 * CEILING_PERCENT, parts);
    }

    /** Series are in no table. They move with the partitions of metrics, over which they are spread evenly. */
    private static NodeMemory.Part part(MemoryPart part, PartMemory memory, List<PartitionWatch> replicas) {
        boolean isLogged = part != MemoryPart.SERIES;
        MemoryPart tables = isLogged ? part : MemoryPart.tablesOf(GroupKind.METRICS);
        long used = memory.used();
        SortedMap<Integer, Long> sizes = new TreeMap<>();
        for (PartitionWatch replica : replicas) {
            int partition = replica.standing().partition();
            if (MemoryPart.tablesOf(GroupKind.having(partition)) == tables) {
                sizes.put(partition, replica.lastingBytes());
            }
        }
        long measured = sum(sizes);
        if (!isLogged) {
            sizes.replaceAll((partition, bytes) -> used / sizes.size());
        } else if (measured > used) {
            // The pool decides: it need not count the rows that the children of a split share.
            sizes.replaceAll((partition, bytes) -> (long) ((double) bytes / measured * used));
        }
        long unassigned = used - sum(sizes);
        return new NodeMemory.Part(
                part.word(), memory.pool().reserve(), memory.limit(), isLogged, Math.max(0, unassigned), sizes);
    }

    private static long sum(SortedMap<Integer, Long> sizes) {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }
}

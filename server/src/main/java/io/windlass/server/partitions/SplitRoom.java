package io.windlass.server.partitions;

import io.windlass.edge.disk.DiskBudget;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.server.config.MemoryBudget;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** The memory and disk that a node needs for a split. Each child counts with all tables of its parent first. */
record SplitRoom(NodeConfig config, DiskBudget disk) {
    /** A child may copy the open segment, and begins another. */
    private static final int SEGMENTS_NEEDED = 2;

    /** The room that {@code replicas} with tables of these bytes lack. Added logs load none. */
    Optional<String> obstacle(PartitionGroup group, LongSummaryStatistics bytes, long replicas) {
        MemoryBudget memory = config.memory();
        long tables = group.isAdding() ? 0 : bytes.getSum();
        long free = memory.limit()
                - memory.pools().values().stream().mapToLong(MemoryPool::used).sum();
        if (free < 2 * tables) {
            return Optional.of("needs " + 2 * tables + " bytes of free memory for the split, and has " + free
                    + ": raise its heap");
        }
        long files = 2 * tables + replicas * SEGMENTS_NEEDED * config.segmentBytes();
        long room = Math.max(0, disk.freeBytes() - disk.reserveBytes());
        return room < files
                ? Optional.of("needs " + files + " bytes of free disk for the split, and has " + room + ": make room")
                : Optional.empty();
    }
}

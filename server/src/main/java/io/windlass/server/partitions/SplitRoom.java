package io.windlass.server.partitions;

import io.windlass.edge.disk.DiskBudget;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.MemoryBudget;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** The memory and disk that a node needs for a split. Each child counts with all tables of its parent first. */
record SplitRoom(NodeConfig config, DiskBudget disk) {
    /** A child may copy the open segment, and begins another. */
    private static final int SEGMENTS_NEEDED = 2;

    /** A child of money has half of its parent's memory and most of its tables; beyond this it may stop transfers. */
    private static final double MONEY_UTILIZATION_MAX = 2.0 / 3;

    /** The reason why the children of a replica may not fit into their memory. */
    static Optional<String> crowding(PartitionGroup group, double utilization) {
        return group.kind() == GroupKind.MONEY && utilization >= MONEY_UTILIZATION_MAX
                ? Optional.of("has a partition that uses " + Math.round(100 * utilization)
                        + " % of its memory, so its children"
                        + " may be full: raise its heap until they are rebalanced")
                : Optional.empty();
    }

    /** The room that {@code replicas} with tables of these bytes lack. Added logs load none, and take a share. */
    Optional<String> obstacle(PartitionGroup group, LongSummaryStatistics bytes, long replicas) {
        MemoryBudget memory = config.memory();
        long share = memory.pool(MemoryPart.QUEUE).limit() / (2L * group.partitions());
        if (group.isAdding() && bytes.getMax() >= share / 3 * 2) {
            return Optional.of(
                    "has a log whose tables would nearly fill its new share of " + share + " bytes: raise its heap");
        }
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

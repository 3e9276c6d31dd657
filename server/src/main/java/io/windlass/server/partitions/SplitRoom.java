package io.windlass.server.partitions;

import io.windlass.edge.disk.DiskBudget;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.server.config.MemoryBudget;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import java.util.Arrays;
import java.util.Optional;

/** The memory and disk that a node needs for a split. Each child counts with all tables of its parent first. */
record SplitRoom(NodeConfig config, DiskBudget disk) {
    /** A child may copy the open segment, and begins another. */
    private static final int SEGMENTS_NEEDED = 2;

    /** The room that {@code replicas} lack, whose tables keep {@code lastingBytes}. Added logs load no rows. */
    Optional<String> obstacle(PartitionGroup group, long lastingBytes, long replicas) {
        return group.isAdding()
                ? diskObstacle(0, replicas)
                : memoryObstacle(config.memory(), MemoryPart.tablesOf(group.kind()), lastingBytes)
                        .or(() -> diskObstacle(lastingBytes, replicas));
    }

    /** Caches are no obstacle: those of the parents end with them, and the others give way. */
    static Optional<String> memoryObstacle(MemoryBudget memory, MemoryPart part, long tables) {
        long others = Arrays.stream(MemoryPart.values())
                .filter(other -> other != part)
                .mapToLong(other -> memory.data().containsKey(other)
                        ? memory.data(other).used()
                        : memory.pool(other).used())
                .sum();
        PartMemory own = memory.data(part);
        long free = Math.max(0, memory.limit() - others - Math.max(tables, own.used()));
        if (free < 2 * tables) {
            return Optional.of("needs " + 2 * tables + " bytes of free memory for the split, and has " + free
                    + ": raise its heap");
        }

        return Optional.empty();
    }

    private Optional<String> diskObstacle(long tables, long replicas) {
        long files = 2 * tables + replicas * SEGMENTS_NEEDED * config.segmentBytes();
        long room = Math.max(0, disk.freeBytes() - disk.reserveBytes());
        return room < files
                ? Optional.of("needs " + files + " bytes of free disk for the split, and has " + room + ": make room")
                : Optional.empty();
    }
}

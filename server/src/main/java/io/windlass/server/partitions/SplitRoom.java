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

    /** Departed accounts leave memory from this format on. */
    private static final int ARCHIVING_FORMAT = 5;

    /** The room that {@code replicas} lack, whose tables keep {@code lastingBytes}. Added logs load no rows. */
    Optional<String> obstacle(PartitionGroup group, long lastingBytes, long replicas, int format) {
        return group.isAdding()
                ? diskObstacle(0, replicas)
                : memoryObstacle(config.memory(), MemoryPart.tablesOf(group.kind()), lastingBytes, format)
                        .or(() -> diskObstacle(lastingBytes, replicas));
    }

    /** Caches are no obstacle: those of the parents end with them, and the others give way. */
    static Optional<String> memoryObstacle(MemoryBudget memory, MemoryPart part, long tables, int format) {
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

        boolean keepsDeparted = part == MemoryPart.MONEY && format < ARCHIVING_FORMAT;
        return keepsDeparted && own.used() + tables > PartMemory.largestHolder(own.used() + own.free())
                ? Optional.of("may be full after the split, since in format " + format + " both children keep all ids"
                        + " and metadata of accounts: finish the upgrade with POST /v1/cluster/format")
                : Optional.empty();
    }

    private Optional<String> diskObstacle(long tables, long replicas) {
        long files = 2 * tables + replicas * SEGMENTS_NEEDED * config.segmentBytes();
        long room = Math.max(0, disk.freeBytes() - disk.reserveBytes());
        return room < files
                ? Optional.of("needs " + files + " bytes of free disk for the split, and has " + room + ": make room")
                : Optional.empty();
    }
}

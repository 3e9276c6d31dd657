package io.windlass.server.partitions;

import io.windlass.edge.disk.DiskBudget;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.server.config.MemoryBudget;
import io.windlass.server.config.NodeConfig;
import java.util.Optional;

/** The memory and disk that a node needs for a split. Each child loads all tables of its parent first. */
record SplitRoom(NodeConfig config, DiskBudget disk) {
    /** A child copies the open segment, and begins another. */
    private static final int SEGMENTS_NEEDED = 2;

    /** What is missing to split {@code replicas} whose tables take {@code tables} bytes. */
    Optional<String> obstacle(long tables, long replicas) {
        MemoryBudget memory = config.memory();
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

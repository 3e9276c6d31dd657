package io.windlass.server.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.server.config.MemoryBudget;
import io.windlass.server.config.MemoryPart;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A pool of 8,000 bytes, in which money has a cap of 3,000. */
class SplitRoomTest {
    private final PartMemory money = PartMemory.alone("money", 3_000);

    @Test
    void onlyLastingRowsAreAnObstacle() {
        money.hold(2_000);
        money.pool().acquire(5_000);
        assertEquals(Optional.empty(), obstacle());

        money.hold(700);
        assertTrue(obstacle().orElseThrow().contains("needs 5400 bytes of free memory"));
    }

    private Optional<String> obstacle() {
        Map<MemoryPart, MemoryPool> pools = new EnumMap<>(MemoryPart.class);
        for (MemoryPart part : MemoryPart.values()) {
            pools.put(part, part == MemoryPart.MONEY ? money.pool() : new MemoryPool(part.name(), 0));
        }
        MemoryBudget memory = new MemoryBudget(16_000, pools, money.pool(), Map.of(MemoryPart.MONEY, money));
        return SplitRoom.memoryObstacle(memory, MemoryPart.MONEY, money.used());
    }
}

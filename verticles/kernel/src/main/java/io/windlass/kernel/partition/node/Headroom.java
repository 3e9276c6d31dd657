package io.windlass.kernel.partition.node;

import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.ports.DiskPressure;
import java.util.Optional;

/**
 * The room that a partition has left, and the commands that it refuses for lack of it. Commands
 * that free room are refused only when the log cannot take another frame.
 *
 * <pre>
 *   priority   disk                      tables: opening commands   other commands
 *   NORMAL     only the reserve is free  3/4                        full
 *   HIGH       half of the reserve       2/3                        7/8
 *   LEDGER     nearly nothing            3/4                        full
 * </pre>
 *
 * @param part the name of the tables' part in the memory budget
 * @param hasLogRoom whether the log can take further frames
 */
public record Headroom(String part, boolean hasLogRoom, DiskPressure disk, Fill tables) {
    /** The memory of the tables, against their limit. */
    public enum Fill {
        LOW,
        TWO_THIRDS,
        THREE_QUARTERS,
        SEVEN_EIGHTHS,
        FULL;

        /** The level of {@code bytes} that cannot be evicted; never {@link #FULL}. */
        public static Fill of(long bytes, Limits.State limits) {
            if (bytes >= limits.tableBytes() / 8 * 7) {
                return SEVEN_EIGHTHS;
            }
            if (bytes >= limits.openingBytes()) {
                return THREE_QUARTERS;
            }
            return bytes >= limits.tableBytes() / 3 * 2 ? TWO_THIRDS : LOW;
        }

        boolean isAtLeast(Fill other) {
            return compareTo(other) >= 0;
        }
    }

    /**
     * The reason for a refusal.
     *
     * @param resource {@link #DISK} or {@link #MEMORY}
     * @param detail a sentence with the remedy
     */
    public record Shortage(String resource, String detail) {
        public static final String DISK = "disk";
        public static final String MEMORY = "memory";

        public static final Shortage DISK_FULL =
                new Shortage(DISK, "the disk of the data directory is full: free disk space");

        private static final Shortage RESERVE = new Shortage(
                DISK,
                "the disk is full but for the reserve of the ledger (disk.reserve.bytes):"
                        + " delete data or free disk space");
    }

    /** The room of an empty partition on an empty disk. */
    public static Headroom ample(String part) {
        return new Headroom(part, true, DiskPressure.NONE, Fill.LOW);
    }

    /** The reason why a command that frees nothing is refused; empty if it is admitted. */
    public Optional<Shortage> shortage(Priority priority, boolean isOpening) {
        return diskShortage(priority).or(() -> memoryShortage(priority, isOpening));
    }

    /** The reason why the disk takes no such command. */
    public Optional<Shortage> diskShortage(Priority priority) {
        if (!hasLogRoom || disk == DiskPressure.CRITICAL) {
            return Optional.of(Shortage.DISK_FULL);
        }
        return priority.tolerates(disk) ? Optional.empty() : Optional.of(Shortage.RESERVE);
    }

    private Optional<Shortage> memoryShortage(Priority priority, boolean isOpening) {
        boolean yields = priority == Priority.HIGH;
        if (tables.isAtLeast(yields ? Fill.SEVEN_EIGHTHS : Fill.FULL)) {
            return Optional.of(memory("is full"));
        }
        return isOpening && tables.isAtLeast(yields ? Fill.TWO_THIRDS : Fill.THREE_QUARTERS)
                ? Optional.of(memory("is nearly full, so nothing new can be created"))
                : Optional.empty();
    }

    private Shortage memory(String state) {
        return new Shortage(
                Shortage.MEMORY,
                "one partition's share of the memory for the tables of "
                        + part
                        + " "
                        + state
                        + ": delete data, or raise the heap, memory.parts or memory.tables");
    }

    /** Whether even the ledger could open nothing. */
    public boolean isMemoryShort() {
        return tables.isAtLeast(Fill.THREE_QUARTERS);
    }
}

package io.windlass.kernel.partition.node;

import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.ports.DiskPressure;
import java.util.Optional;

/**
 * The room that a partition has left, and the commands that it refuses for lack of disk space. Commands that free room
 * are refused only when the log cannot take another frame.
 *
 * <pre>
 *   priority   refused when the free space is
 *   NORMAL     the reserve
 *   HIGH       half of the reserve
 *   LEDGER     nearly nothing
 * </pre>
 *
 * @param hasLogRoom whether the log can take further frames
 * @param isMemoryShort whether the largest holders of its group's memory may be refused
 */
public record Headroom(boolean hasLogRoom, DiskPressure disk, boolean isMemoryShort) {
    /** The room of an empty partition on an empty disk. */
    public static final Headroom AMPLE = new Headroom(true, DiskPressure.NONE, false);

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

    /** The reason why the disk takes no command that frees nothing. */
    public Optional<Shortage> diskShortage(Priority priority) {
        if (!hasLogRoom || disk == DiskPressure.CRITICAL) {
            return Optional.of(Shortage.DISK_FULL);
        }
        return priority.tolerates(disk) ? Optional.empty() : Optional.of(Shortage.RESERVE);
    }
}

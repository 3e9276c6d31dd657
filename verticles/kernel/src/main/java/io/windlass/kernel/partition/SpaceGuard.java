package io.windlass.kernel.partition;

import io.windlass.kernel.table.Tables;
import java.util.Optional;

/**
 * Admission control: refuses commands when the disk or the memory for tables is full.
 *
 * <pre>
 *   memory of the tables   0 ... a half ............... all of it
 *   ids that files have    stay  | leave, oldest first  | leave before the next command is decided
 * </pre>
 */
final class SpaceGuard {
    static final String DISK_FULL = "cannot write to the data directory: the disk is full";

    /** The memory of an id, including its index slot. */
    private static final int ID_BYTES = 64;

    /** The minimum number of rows that justifies a file. */
    private static final int FILE_ROWS_MIN = 1_024;

    private final Limits.State limits;
    private boolean onDisk = true;
    private long tableBytes;
    private long lastingBytes;
    private boolean isSealing;
    private boolean isShort;

    SpaceGuard(Limits.State limits) {
        this.limits = limits;
    }

    /**
     * Records the memory use of committed rows. Once per frame is enough.
     *
     * @param sealing whether an archive file is being written, after which rows can be evicted
     */
    void measure(Tables tables, boolean sealing, PartitionObserver observer) {
        tableBytes = tables.memoryBytes();
        lastingBytes = tableBytes - tables.ageing().memoryBytes();
        isSealing = sealing;
        observer.memory(tableBytes);
        tables.count(observer::rows);
        boolean wasShort = isShort;
        isShort = refusal(true, false).isPresent() && onDisk;
        if (isShort != wasShort) {
            observer.memoryShort(isShort);
        }
    }

    /** Records whether the disk has space for further frames. */
    void onDisk(boolean enough) {
        onDisk = enough;
    }

    /** Whether ids are evicted as soon as they are archived. */
    boolean isTight() {
        return tableBytes > limits.hotBytes();
    }

    /** Whether decisions must wait until ids have been evicted. */
    boolean isFull() {
        return tableBytes >= limits.tableBytes();
    }

    /**
     * The number of ids per file, chosen so that unarchived ids use at most a quarter of the free
     * memory.
     */
    int fileRows() {
        long fitting = (limits.tableBytes() - tableBytes) / (4 * ID_BYTES);
        return (int) Math.min(limits.ids().sealed(), Math.max(FILE_ROWS_MIN, fitting));
    }

    /**
     * The reason why a command cannot be admitted, empty if it can; see {@code Command.isOpening}.
     */
    Optional<String> refusal(boolean isOpening, boolean isFreeing) {
        if (!onDisk) {
            return Optional.of(DISK_FULL);
        }
        if (isFreeing) {
            return Optional.empty();
        }
        if (isFull() && !isSealing) {
            return Optional.of(
                    "the memory for tables is full, see memory.tables; nothing was executed");
        }
        return isOpening && lastingBytes >= limits.openingBytes()
                ? Optional.of(
                        "the memory for tables is nearly full, see memory.tables: nothing"
                                + " new can be opened")
                : Optional.empty();
    }
}

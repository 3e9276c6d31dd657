package io.windlass.edge.disk;

import io.windlass.kernel.ports.DiskPressure;
import java.io.File;
import java.nio.file.Path;

/**
 * Divides the free space of a file system. Any thread that may block.
 *
 * <pre>
 *   free space   0 ...... an eighth ...... half ...... the reserve ...... twice the reserve ......
 *   pressure     CRITICAL | HIGH           | LOW        | NONE
 *   files are filled only as far as writers need it                       | also ahead of them
 * </pre>
 */
public final class DiskBudget {
    private static final long MIB = 1L << 20;
    private static final long RESERVE_MIN = 12 * MIB;
    private static final long RESERVE_MAX = 1_024 * MIB;

    /** Enough for a new segment of the smallest size, beside the last space of the disk. */
    private static final long FREEING_MIN = 4 * MIB;

    /** A disk cannot fill this many bytes in {@link #ROOMY_NANOS}. */
    private static final long ROOMY_BYTES = 1_024 * MIB;

    private static final long ROOMY_NANOS = 100_000_000;
    private static final long TIGHT_NANOS = 1_000_000;

    private final File place;
    private final long wantedBytes;
    private volatile Reading last;

    private record Reading(long free, long reserve, long validUntilNanos) {}

    /** Watches the file system of {@code root}; a reserve of 0 follows its size. */
    DiskBudget(Path root, long reserveBytes) {
        this.place = root.toFile();
        this.wantedBytes = reserveBytes;
        this.last = read();
    }

    /** A twentieth of the disk, within bounds that leave small and large disks usable. */
    static long usualReserve(long totalBytes) {
        long twentieth = Math.max(RESERVE_MIN, Math.min(RESERVE_MAX, totalBytes / 20));
        return Math.min(twentieth, totalBytes / 5 * 2);
    }

    static DiskPressure pressure(long free, long reserve) {
        if (free > reserve) {
            return DiskPressure.NONE;
        }
        if (free > reserve / 2) {
            return DiskPressure.LOW;
        }
        long freeing = Math.max(reserve / 8, Math.min(FREEING_MIN, reserve / 3));
        return free > freeing ? DiskPressure.HIGH : DiskPressure.CRITICAL;
    }

    DiskPressure pressure() {
        Reading now = last;
        if (System.nanoTime() - now.validUntilNanos > 0) {
            now = read();
            last = now;
        }
        return pressure(now.free, now.reserve);
    }

    /** Whether {@code bytes} that no writer needs yet may be filled. */
    boolean allowsAhead(long bytes) {
        return place.getUsableSpace() >= bytes + Math.max(Space.AHEAD, 2 * last.reserve);
    }

    /** The free bytes at the last look; does not block. */
    public long freeBytes() {
        return last.free;
    }

    /** The bytes that are kept for money; does not block. */
    public long reserveBytes() {
        return last.reserve;
    }

    /** The share of the disk that is not free, from 0 to 1. */
    public double usedShare() {
        return 1 - (double) freeBytes() / place.getTotalSpace();
    }

    private Reading read() {
        long free = place.getUsableSpace();
        long reserve = wantedBytes > 0 ? wantedBytes : usualReserve(place.getTotalSpace());
        long nanos = free - reserve > ROOMY_BYTES ? ROOMY_NANOS : TIGHT_NANOS;
        return new Reading(free, reserve, System.nanoTime() + nanos);
    }
}

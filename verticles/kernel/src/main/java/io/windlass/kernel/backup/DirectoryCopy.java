package io.windlass.kernel.backup;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Copies all partitions of a data directory as of one moment; the package page says how.
 *
 * @param disk the node's data directory
 * @param target where the copy goes
 * @param progress receives progress reports
 * @param catchUp waits for replicas that lag
 * @param earlier the backup whose segments this one may share
 */
public record DirectoryCopy(
        ReadableDisk disk, CopyTarget target, BackupProgress progress, CatchUp catchUp, Optional<EarlierCopy> earlier) {
    private static final int BLOCK_BYTES = 1 << 22;

    /** A copy of every byte, as the replicas have it. */
    public DirectoryCopy(ReadableDisk disk, CopyTarget target, BackupProgress progress) {
        this(disk, target, progress, CatchUp.NONE, Optional.empty());
    }

    /**
     * The result of a copy.
     *
     * @param timeNanos the moment, nanoseconds since 1970; 0 if there was no event yet
     * @param partitions in order
     */
    public record Copied(long timeNanos, List<CopiedPartition> partitions) {}

    /** Copies the partitions with these logs. */
    public Copied copy(List<LogSettings> logs) throws IOException {
        List<PartitionCopy> copies = new ArrayList<>();
        ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
        for (LogSettings log : logs) {
            copies.add(new PartitionCopy(this, log, block, HeldFiles.FILES_MAX));
        }
        try {
            return copyAll(copies);
        } finally {
            for (PartitionCopy copy : copies) {
                copy.close();
            }
        }
    }

    /** Copies a partition whose files stay as they are, up to the frame that ends with {@code last}. */
    public CopiedPartition copyUpTo(LogSettings log, long last) throws IOException {
        try (PartitionCopy copy = new PartitionCopy(this, log, ByteBuffer.allocate(BLOCK_BYTES), 0)) {
            copy.begin(last);
            copy.copyCommitted();
            return copy.finish();
        }
    }

    private static Copied copyAll(List<PartitionCopy> copies) throws IOException {
        for (PartitionCopy copy : copies) {
            copy.begin(Long.MAX_VALUE);
        }
        for (PartitionCopy copy : copies) {
            copy.lookAgain();
        }
        long moment = 0;
        for (PartitionCopy copy : copies) {
            copy.copyCommitted();
            moment = Math.max(moment, copy.timeNanos());
        }
        for (PartitionCopy copy : copies) {
            copy.copyUntil(moment);
        }
        List<CopiedPartition> copied = new ArrayList<>();
        for (PartitionCopy copy : copies) {
            copied.add(copy.finish());
        }
        return new Copied(moment, List.copyOf(copied));
    }
}

package io.windlass.server.partitions;

import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.RestoreGap;
import io.windlass.kernel.placement.PlacementFile;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.raft.replica.ReplicaGroup;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Starts a new cluster from a copy of a backup.
 *
 * <pre>
 *   backup.manifest, never run --begin--> restoring --done, when a majority has the data--> normal
 * </pre>
 *
 * <p>The state is stored in the data directory as the file {@code restoring}. The manifest stays:
 * the commit hint distinguishes a used directory from a fresh copy.
 */
public final class Restore {
    /** The file that lists the contents of a backup. */
    public static final String MANIFEST = "backup.manifest";

    /** The marker file of a restore in progress. */
    public static final String UNDER_WAY = "restoring";

    private Restore() {}

    /**
     * Gives the replicas in a fresh copy new replication groups and a {@link RestoreGap}; leaves other directories.
     * Call before the replicas start; safe to repeat after a crash.
     *
     * @param node this node's name
     */
    public static void begin(Disk disk, Entropy entropy, String node, int segmentBytes, long nowNanos)
            throws IOException {
        if (isDue(disk)) {
            for (int partition : GroupCounts.partitions(disk)) {
                ReplicaGroup.foundAgain(disk, entropy, directory(partition), node);
                RestoreGap.append(disk, PartitionFiles.log(partition, segmentBytes), nowNanos);
            }
            String reason = "A new cluster begins with this copy of a backup.\n";
            disk.replace(UNDER_WAY, reason.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Whether the directory is the copy of a backup on which no node has started. */
    public static boolean isDue(Disk disk) throws IOException {
        return disk.list("").contains(MANIFEST)
                && !isUnderWay(disk)
                && ReplicaGroup.isNewCopy(disk, firstDirectory(disk));
    }

    /** Whether the directory is a copy whose new cluster is not complete. */
    public static boolean isUnderWay(ReadableDisk disk) throws IOException {
        return disk.list("").contains(UNDER_WAY);
    }

    /** Marks the restore as complete. */
    public static void done(Disk disk) throws IOException {
        disk.delete(UNDER_WAY);
    }

    /**
     * Returns the cluster id of a data directory: that of its placement, or else the group id of
     * its first partition. Empty if there is none or it is damaged; the partition reports damage
     * when it starts.
     */
    public static String cluster(ReadableDisk disk) throws IOException {
        try {
            String placed = PlacementFile.load(disk).cluster();
            return placed.isEmpty() && !PlacementFile.isDamaged(disk)
                    ? ReplicaGroup.id(disk, firstDirectory(disk)).orElse("")
                    : placed;
        } catch (DamagedLogException damaged) {
            return "";
        }
    }

    private static String directory(int partition) {
        return PartitionFiles.log(partition).directory();
    }

    private static String firstDirectory(ReadableDisk disk) throws IOException {
        return directory(GroupCounts.partitions(disk).stream()
                .filter(one -> GroupKind.having(one) == GroupKind.MONEY)
                .findFirst()
                .orElse(1));
    }
}

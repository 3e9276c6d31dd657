package io.windlass.kernel.backup;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.log.SegmentScan;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.raft.replica.ReplicaGroup;
import io.windlass.kernel.snapshot.ReplayStart;
import io.windlass.kernel.snapshot.SnapshotDigests;
import java.io.IOException;
import java.util.List;

/**
 * The files in the archive of a log that may move to the object store, because no restart reads
 * them.
 */
public record ColdFiles(ReadableDisk disk, LogSettings log) {
    /** The compressed segments whose plain file is gone, the oldest first. */
    public List<SealedSegment> segments() throws IOException {
        long needed = ReplayStart.restartSegment(disk, log, ReplicaGroup.oldestEntry(disk, log.directory()));
        return SealedSegment.list(disk, log, needed - 1).stream()
                .filter(SealedSegment::isArchived)
                .toList();
    }

    /** Fails if a segment is damaged: it stays on the disk, where other nodes can repair it. */
    public void check(SealedSegment segment) throws IOException {
        try (SegmentScan scan = new SegmentScan(disk, log, segment)) {
            while (scan.step()) {
                // Each step checks its bytes.
            }
        }
    }

    /** The paths of the parts of all complete daily snapshots. Their small manifests stay. */
    public List<String> snapshotParts() throws IOException {
        return SnapshotDigests.dailyParts(disk, log);
    }
}

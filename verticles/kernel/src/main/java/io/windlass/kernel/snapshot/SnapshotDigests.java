package io.windlass.kernel.snapshot;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The digests of a partition's snapshots, the daily ones included, for a replay to check. */
public final class SnapshotDigests {
    private SnapshotDigests() {}

    /** The digests by the sequence of the newest event in each snapshot. */
    public static SortedMap<Long, Long> of(ReadableDisk disk, LogSettings log) throws IOException {

        SortedMap<Long, Long> digests = new TreeMap<>();
        for (LogSettings place : List.of(SnapshotFiles.daily(log), log)) {
            SnapshotFiles files = new SnapshotFiles(disk, place);
            for (long sequence : files.sequences()) {
                digests.put(sequence, files.manifest(sequence).digest());
            }
        }
        return digests;
    }

    /** The paths of the parts of the daily snapshots that have a manifest. */
    public static List<String> dailyParts(ReadableDisk disk, LogSettings log) throws IOException {
        SnapshotFiles files = new SnapshotFiles(disk, SnapshotFiles.daily(log));
        List<Long> complete = files.sequences();
        return disk.list(files.directory).stream()
                .filter(name -> name.endsWith(SnapshotFiles.PART))
                .filter(name -> complete.contains(SnapshotFiles.sequence(name)))
                .map(name -> files.directory + "/" + name)
                .toList();
    }
}

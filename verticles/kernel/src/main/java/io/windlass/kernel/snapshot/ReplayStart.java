package io.windlass.kernel.snapshot;

import io.windlass.kernel.archive.Filters;
import io.windlass.kernel.log.History;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.table.Tables;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Finds the snapshot that a replay begins with. A node may be working on the same disk. */
public final class ReplayStart {
    private ReplayStart() {}

    /**
     * Fills empty tables with the newest daily snapshot up to a time, or else with the oldest
     * snapshot of a log that has lost its first segment. Rows in sealed files count for the digest
     * only.
     *
     * @param untilNanos 0 for no daily snapshot
     * @return empty if the replay begins with the first event
     */
    public static Optional<Loaded> load(ReadableDisk disk, LogSettings log, Tables tables, long untilNanos)
            throws IOException {
        SnapshotFiles daily = new SnapshotFiles(disk, SnapshotFiles.daily(log));
        for (long sequence : daily.sequences()) {
            Manifest manifest = daily.manifest(sequence);
            if (manifest.last().timeNanos() <= untilNanos && hasFrame(disk, log, manifest.last())) {
                return Optional.of(load(daily, manifest, tables));
            }
        }
        if (log.firstSegment(disk) == 1) {
            return Optional.empty();
        }
        SnapshotFiles files = new SnapshotFiles(disk, log);
        long oldest = files.sequences().stream()
                .min(Long::compare)
                .orElseThrow(() -> new IOException(files.directory + " is empty"));
        return Optional.of(load(files, files.manifest(oldest), tables));
    }

    /** Fills empty tables with the newest snapshot beside a log up to a time, if there is one. */
    public static Optional<Loaded> loadNewest(ReadableDisk disk, LogSettings log, Tables tables, long untilNanos)
            throws IOException {
        SnapshotFiles files = new SnapshotFiles(disk, log);
        for (long sequence : files.sequences()) {
            Manifest manifest = files.manifest(sequence);
            if (manifest.last().timeNanos() <= untilNanos) {
                return Optional.of(load(files, manifest, tables));
            }
        }
        return Optional.empty();
    }

    /**
     * The oldest segment that a restart reads, from whichever snapshot; 0 for all of them.
     *
     * @param oldestEntry the entry after which the replica reads its log
     */
    public static long restartSegment(ReadableDisk disk, LogSettings log, long oldestEntry) throws IOException {
        SnapshotFiles files = new SnapshotFiles(disk, log);
        List<Long> sequences = files.sequences();
        if (sequences.size() < 2) {
            return 0;
        }
        return files.manifest(sequences.get(sequences.size() - 1)).segments().stream()
                .mapToLong(History.Begin::segment)
                .filter(segment -> segment <= oldestEntry + 1)
                .max()
                .orElse(0);
    }

    /** The archive may lie on another disk, and keep the snapshots of a history that the log has gone back from. */
    static boolean hasFrame(ReadableDisk disk, LogSettings log, Manifest.Last last) {
        try (LogReader reader = new LogReader(disk, log)) {
            LogFrameHeader header = reader.header(last.place());
            return header.index() == last.index() && header.timeNanos() == last.timeNanos();
        } catch (IOException noFrameThere) {
            return false;
        }
    }

    private static Loaded load(SnapshotFiles files, Manifest manifest, Tables tables) throws IOException {
        tables.ageing().begin(manifest.holdings(), table -> Filters.NONE);
        files.fill(tables, manifest, () -> {});
        return Loaded.of(manifest);
    }
}

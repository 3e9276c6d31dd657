package io.windlass.kernel.snapshot;

import io.windlass.kernel.archive.ArchiveCopy;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.ports.StartPoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files of one snapshot, for a replica that copies them.
 *
 * @param from the snapshot's place in the log
 * @param manifestPath the path of its manifest
 * @param manifest the content of the manifest, whose file changes when old segments go
 * @param paths its parts and sealed files, which never change
 */
public record SnapshotListing(StartPoint from, String manifestPath, byte[] manifest, List<String> paths) {
    /** Lists the newest snapshot that includes no entry after {@code index}. */
    public static Optional<SnapshotListing> newest(ReadableDisk disk, LogSettings log, long index) throws IOException {
        SnapshotFiles files = new SnapshotFiles(disk, log);
        for (long sequence : files.sequences()) {
            Manifest manifest = files.manifest(sequence);
            if (manifest.last().index() <= index) {
                return Optional.of(of(files, manifest, ArchiveCopy.directory(log.directory())));
            }
        }
        return Optional.empty();
    }

    /**
     * The directories beside a log that hold the files of snapshots, and those that their rows
     * refer to.
     */
    public static List<String> directories(LogSettings log) {
        return List.of(
                SnapshotFiles.directory(log),
                ArchiveCopy.directory(log.directory()),
                KeptFiles.beside(log).directory());
    }

    private static SnapshotListing of(SnapshotFiles files, Manifest manifest, String sealed) {
        long sequence = manifest.last().sequence();
        List<String> paths = new ArrayList<>();
        for (int part = 0; part < manifest.parts().size(); part++) {
            paths.add(files.partPath(sequence, part));
        }
        manifest.holdings().forEach(holding -> paths.add(sealed + "/" + holding.name()));
        return new SnapshotListing(manifest.startPoint(), files.manifestPath(sequence), manifest.encode(), paths);
    }
}

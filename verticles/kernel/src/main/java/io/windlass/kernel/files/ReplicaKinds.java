package io.windlass.kernel.files;

import io.windlass.kernel.archive.ArchiveChecks;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.LogChecks;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileCheck;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.kernel.scrub.FileKind.Repair;
import io.windlass.kernel.snapshot.SnapshotChecks;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The part of the list of file kinds that each replica scrubs itself. */
public final class ReplicaKinds {
    private static final String LOG = LogChecks.DIRECTORY;
    private static final String SEGMENT = "/0[0-9]{19}[.]log";
    private static final String SNAPSHOT = "/snapshots/[0-9]{20}([.]state|-[0-9]{6}[.]part)";

    public static final FileKind FINAL_FILE =
            new FileKind("final file", LOG + "/final/[0-9]+-.+[.]gz", GzipCheck::open, Repair.REWRITE);

    public static final List<FileKind> ALL = List.of(
            new FileKind("segment", LOG + SEGMENT, LogChecks::segment, Repair.FETCH_ENTRIES),
            new FileKind(
                    "archived segment", "archive/" + LOG + SEGMENT + "z", LogChecks::segment, Repair.FETCH_ENTRIES),
            new FileKind("kept file", LOG + "/kept" + SEGMENT, LogChecks::kept, Repair.FETCH_ENTRIES),
            new FileKind("catalog", LOG + "/kept/catalog", LogChecks::keptCatalog, Repair.REBUILD_REPLICA),
            new FileKind("replica record", LOG + "/replica", FileCheck::ofTrailer, Repair.REBUILD_REPLICA),
            new FileKind("sealed rows", LOG + "/archive/[^/]+[.]sealed", ArchiveChecks::sealed, Repair.REBUILD_REPLICA),
            new FileKind("id index", LOG + "/archive/[^/]+[.]filter", ArchiveChecks::index, Repair.DELETE),
            new FileKind("snapshot", LOG + SNAPSHOT, SnapshotChecks::file, Repair.REWRITE),
            new FileKind("daily snapshot", "archive/" + LOG + SNAPSHOT, SnapshotChecks::file, Repair.DELETE),
            FINAL_FILE,
            // Each of its two slots has a checksum, and commits overwrite them.
            FileKind.unchecked("commit hint", LOG + "/commit-hint"),
            FileKind.unchecked("remains of a journal", LOG + "/incomplete([.]journal)?"),
            FileKind.unchecked("unfinished", LOG + "/(incoming|archive/[^/]+-drafts)/.+"));

    private ReplicaKinds() {}

    /** The files of a replica, and the kept files that it should have. */
    public static List<String> paths(ReadableDisk disk, LogSettings log) throws IOException {
        Set<String> paths = new TreeSet<>();
        String own = log.directory();
        String old = log.archiveDirectory();
        for (String directory :
                List.of(own, own + "/snapshots", own + "/archive", own + "/final", old, old + "/snapshots")) {
            disk.list(directory).forEach(name -> paths.add(directory + "/" + name));
        }
        paths.add(KeptFiles.path(log));
        LogChecks.catalog(disk, log)
                .files()
                .forEach(file -> paths.add(KeptFiles.beside(log).path(file.name())));
        return List.copyOf(paths);
    }
}

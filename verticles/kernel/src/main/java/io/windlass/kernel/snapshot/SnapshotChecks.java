package io.windlass.kernel.snapshot;

import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileCheck;
import java.io.IOException;
import java.util.List;

/** The checks of the files of snapshots, by path. */
public final class SnapshotChecks {
    private SnapshotChecks() {}

    /** Checks a manifest, or a part against its manifest. */
    public static FileCheck file(ReadableDisk disk, String path) throws IOException {
        if (path.endsWith(SnapshotFiles.MANIFEST)) {
            return FileCheck.ofTrailer(disk, path);
        }
        byte[] content = disk.read(manifestOf(path)).orElse(new byte[0]);
        List<Manifest.Part> parts;
        try {
            parts = Manifest.decode(content).parts();
        } catch (IOException unusable) {
            // Nothing reads the parts of an unfinished, outdated or damaged manifest.
            return FileCheck.DONE;
        }
        int number = Integer.parseInt(path.substring(path.lastIndexOf('-') + 1, path.lastIndexOf('.')));
        return number < parts.size()
                ? FileCheck.ofChecksum(disk, path, parts.get(number).crc())
                : FileCheck.DONE;
    }

    /** The manifest of the snapshot that a file belongs to; the path itself for any other file. */
    public static String manifestOf(String path) {
        return path.replaceFirst("-[0-9]+[.]part$", SnapshotFiles.MANIFEST);
    }
}

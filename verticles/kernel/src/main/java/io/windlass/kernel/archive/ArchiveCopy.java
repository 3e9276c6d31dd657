package io.windlass.kernel.archive;

import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Copies the sealed files that a snapshot refers to. */
public final class ArchiveCopy {
    private final ReadableDisk disk;
    private final ArchiveFiles files;
    private final CopyTarget target;

    /** Prepares a copy of the archive in {@code logDirectory}. */
    public ArchiveCopy(ReadableDisk disk, String logDirectory, CopyTarget target) {
        this.disk = disk;
        this.files = new ArchiveFiles(disk, logDirectory);
        this.target = target;
    }

    /** The directory of the sealed files beside a log. */
    public static String directory(String logDirectory) {
        return logDirectory + "/archive";
    }

    /** Fails unless all {@code holdings} exist and are intact. */
    public void check(List<SealedFileInfo> holdings) throws IOException {
        try (SealedFileCache open = new SealedFileCache(disk, files)) {
            for (SealedFileInfo holding : holdings) {
                SealedFile.open(holding, open).verify();
            }
        }
    }

    /** Copies {@code holdings}, verifying their checksums again. */
    public void copy(List<SealedFileInfo> holdings) throws IOException {
        try (SealedFileCache open = new SealedFileCache(disk, files)) {
            for (SealedFileInfo holding : holdings) {
                String path = files.path(holding);
                SealedFile.open(holding, open).copy(piece -> target.append(path, ByteBuffer.wrap(piece)));
            }
        }
    }
}

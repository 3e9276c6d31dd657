package io.windlass.kernel.archive;

import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.List;

/** The paths of the sealed files of one partition. */
final class ArchiveFiles {
    static final String SUFFIX = ".sealed";

    private final ReadableDisk disk;
    private final String directory;

    /** Locates the archive in {@code logDirectory}. */
    ArchiveFiles(ReadableDisk disk, String logDirectory) {
        this.disk = disk;
        this.directory = ArchiveCopy.directory(logDirectory);
    }

    String path(SealedFileInfo holding) {
        return path(holding.name());
    }

    String path(String name) {
        return directory + "/" + name;
    }

    String directory() {
        return directory;
    }

    List<String> names() throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.endsWith(SUFFIX))
                .toList();
    }
}

package io.windlass.kernel.archive;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.List;

/** The paths of the sealed files of one partition. */
final class ArchiveFiles {
    static final String SUFFIX = ".sealed";

    /** The suffix of a filter that was spilled to disk. These files are rebuilt at each start. */
    private static final String FILTER_SUFFIX = ".filter";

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

    /** The path of the filter {@code name}. */
    String filter(String name) {
        return path(name + FILTER_SUFFIX);
    }

    /** Removes the filters of an earlier process. */
    void deleteFilters(Disk writable) throws IOException {
        for (String name : disk.list(directory)) {
            if (name.endsWith(FILTER_SUFFIX)) {
                writable.delete(path(name));
            }
        }
    }

    List<String> names() throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.endsWith(SUFFIX))
                .toList();
    }
}

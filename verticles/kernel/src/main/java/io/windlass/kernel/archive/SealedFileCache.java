package io.windlass.kernel.archive;

import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.Closeable;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An LRU cache of open sealed files, since files keep accumulating and file descriptors are
 * limited. Not thread-safe.
 */
final class SealedFileCache implements Closeable {
    private static final int MOST = 64;

    private final ReadableDisk disk;
    private final ArchiveFiles files;

    /** In access order, least recently used first. */
    private final Map<String, DiskReader> readers = new LinkedHashMap<>(MOST, 0.75f, true);

    SealedFileCache(ReadableDisk disk, ArchiveFiles files) {
        this.disk = disk;
        this.files = files;
    }

    /** The reader of a file, valid until the next call. */
    DiskReader reader(String path) throws IOException {
        DiskReader open = readers.get(path);
        if (open != null) {
            return open;
        }
        if (readers.size() == MOST) {
            Iterator<DiskReader> oldest = readers.values().iterator();
            DiskReader leaving = oldest.next();
            oldest.remove();
            leaving.close();
        }
        DiskReader opened = disk.reader(path);
        readers.put(path, opened);
        return opened;
    }

    String path(SealedFileInfo holding) {
        return files.path(holding);
    }

    @Override
    public void close() throws IOException {
        for (DiskReader reader : readers.values()) {
            reader.close();
        }
        readers.clear();
    }
}

package io.windlass.kernel.backup;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A view of a data directory in which the files that were held open stay when retention removes
 * them.
 */
final class HeldFiles implements ReadableDisk, Closeable {
    /** Leaves file descriptors for the rest. Further files are opened when they are read. */
    static final int FILES_MAX = 2_000;

    private final ReadableDisk disk;
    private final int filesMax;
    private final Map<String, DiskReader> held = new HashMap<>();

    HeldFiles(ReadableDisk disk, int filesMax) {
        this.filesMax = filesMax;
        this.disk = disk;
    }

    /** Holds the segments of a log, the newest first. */
    void hold(LogSettings log) throws IOException {
        List<Long> segments = log.plainSegments(disk);
        for (int i = segments.size() - 1; i >= 0 && held.size() < filesMax; i--) {
            String path = log.path(segments.get(i));
            try {
                if (!held.containsKey(path)) {
                    held.put(path, disk.reader(path));
                }
            } catch (IOException gone) {
                // The copy reports it, if it needs the file.
            }
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        TreeSet<String> names = new TreeSet<>(disk.list(directory));
        for (String path : held.keySet()) {
            if (path.lastIndexOf('/') == directory.length() && path.startsWith(directory)) {
                names.add(path.substring(directory.length() + 1));
            }
        }
        return List.copyOf(names);
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        return disk.read(path);
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        return held.containsKey(path) ? new Lent(held.get(path)) : disk.reader(path);
    }

    @Override
    public void close() throws IOException {
        for (DiskReader file : held.values()) {
            file.close();
        }
    }

    /** A held file, which stays open when its reader is done. */
    private record Lent(DiskReader file) implements DiskReader {
        @Override
        public long bytes() {
            return file.bytes();
        }

        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            return file.read(offset, target);
        }

        @Override
        public int readMapped(long offset, ByteBuffer target) throws IOException {
            return file.read(offset, target);
        }

        @Override
        public void close() {}
    }
}

package io.windlass.kernel.archive;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Counts the reads of an archive, and the writes of its index. Mapping a file reads nothing. */
final class MeteredArchiveDisk implements Disk {
    final Set<String> sealedFilesRead = new HashSet<>();
    long bytesRead;
    long indexBytesWritten;
    private final Disk disk;

    MeteredArchiveDisk(Disk disk) {
        this.disk = disk;
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        Optional<byte[]> content = disk.read(path);
        bytesRead += content.map(bytes -> bytes.length).orElse(0);
        return content;
    }

    @Override
    public DiskDraft draft(String path, long bytes) throws IOException {
        indexBytesWritten += path.endsWith(ArchiveFiles.SUFFIX) ? 0 : bytes;
        return disk.draft(path, bytes);
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        DiskReader reader = disk.reader(path);
        return new DiskReader() {
            @Override
            public long bytes() {
                return reader.bytes();
            }

            @Override
            public int read(long offset, ByteBuffer target) throws IOException {
                bytesRead += target.remaining();
                if (path.endsWith(ArchiveFiles.SUFFIX)) {
                    sealedFilesRead.add(path);
                }
                return reader.read(offset, target);
            }

            @Override
            public int readMapped(long offset, ByteBuffer target) throws IOException {
                return read(offset, target);
            }

            @Override
            public void close() throws IOException {
                reader.close();
            }
        };
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public void replace(String path, byte[] content) throws IOException {
        disk.replace(path, content);
    }

    @Override
    public DiskFile create(String path, long bytes) throws IOException {
        return disk.create(path, bytes);
    }

    @Override
    public DiskFile open(String path) throws IOException {
        return disk.open(path);
    }

    @Override
    public void delete(String path) throws IOException {
        disk.delete(path);
    }

    @Override
    public void deleteTree(String directory) throws IOException {
        disk.deleteTree(directory);
    }

    @Override
    public void move(String from, String to) throws IOException {
        disk.move(from, to);
    }

    @Override
    public boolean hasRoom(long bytes) throws IOException {
        return disk.hasRoom(bytes);
    }

    @Override
    public ByteBuffer mapped(String path, int bytes) throws IOException {
        return disk.mapped(path, bytes);
    }
}

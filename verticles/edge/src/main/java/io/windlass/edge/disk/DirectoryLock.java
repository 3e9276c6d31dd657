package io.windlass.edge.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An exclusive lock on a data directory, released by {@link #close} or when the process exits. */
final class DirectoryLock implements Closeable {
    /**
     * The directories locked by this process. The OS lock is per process and closing any channel of
     * the lock file releases it, so a second attempt must not even open the file.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final FileChannel channel;

    private DirectoryLock(Path directory, FileChannel channel) {
        this.directory = directory;
        this.channel = channel;
    }

    /** Takes the lock, or throws an {@link IOException} that names the directory. */
    static DirectoryLock take(Path root) throws IOException {
        Path directory = root.toRealPath();
        if (!HELD.add(directory)) {
            throw inUse(directory);
        }
        try {
            return new DirectoryLock(directory, locked(directory));
        } catch (IOException e) {
            HELD.remove(directory);
            throw e;
        }
    }

    /** Whether any process holds the lock. The probe may make a concurrent {@link #take} fail. */
    static boolean isHeld(Path root) throws IOException {
        Path directory = root.toRealPath();
        if (HELD.contains(directory)) {
            return true;
        }
        Path file = FileNames.lock(directory);
        if (!Files.exists(file)) {
            return false;
        }
        // A shared lock needs no write permission.
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
                FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
            return lock == null;
        }
    }

    private static FileChannel locked(Path directory) throws IOException {
        FileChannel channel =
                FileChannel.open(FileNames.lock(directory), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean taken = false;
        try {
            taken = channel.tryLock() != null;
        } finally {
            if (!taken) {
                channel.close();
            }
        }
        if (!taken) {
            throw inUse(directory);
        }
        return channel;
    }

    private static IOException inUse(Path directory) {
        return new IOException(
                "the data directory " + directory + " is in use by another process: stop it, or set another data.dir");
    }

    /** Every writer holds the lock, so this is where root leaves its files to the directory's owner. */
    @Override
    public void close() throws IOException {
        try {
            Directories.giveToOwner(directory);
            channel.close();
        } finally {
            HELD.remove(directory);
        }
    }
}

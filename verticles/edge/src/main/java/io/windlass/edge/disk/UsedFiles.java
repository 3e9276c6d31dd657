package io.windlass.edge.disk;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;

/**
 * Recycles large deleted files, which later large files overwrite.
 *
 * <p>A file system that discards (TRIMs) freed blocks delays every sync meanwhile: the slowest log
 * sync took 18 ms while 75 MB were deleted, and 3 ms when they were overwritten instead. Nothing is
 * kept if space is low. Any thread.
 */
final class UsedFiles {
    /** Deleting a smaller file causes no noticeable delay. */
    static final int LARGE_BYTES = 1 << 20;

    private static final long BYTES_MAX = 256L << 20;

    /** The free space required for recycling, in bytes. */
    private static final long FREE_MIN = 4L << 30;

    private final Path directory;
    private final ArrayDeque<Path> files = new ArrayDeque<>();
    private long bytes;
    private long nextNumber;

    /** Starts empty and deletes files left by an earlier process. */
    UsedFiles(Path root) throws IOException {
        this.directory = FileNames.used(root);
        Directories.make(directory);
        for (Path left : FileNames.filesIn(directory)) {
            Files.delete(left);
        }
    }

    /**
     * Moves {@code file} into the pool and syncs the move before it can be overwritten; returns
     * false if the caller must delete it instead.
     */
    synchronized boolean keep(Path file) throws IOException {
        long size = Files.size(file);
        if (size < LARGE_BYTES
                || Directories.isShared(file)
                || bytes + size > BYTES_MAX
                || !Space.has(directory, BYTES_MAX, FREE_MIN)) {
            return false;
        }
        Path kept = directory.resolve(Long.toString(nextNumber++));
        if (!rename(file, kept)) {
            return false;
        }
        Directories.sync(file.getParent());
        files.add(kept);
        bytes += size;
        return true;
    }

    /** Renames a pooled file, with its old content, to {@code file}; false if the pool is empty. */
    synchronized boolean moveTo(Path file) throws IOException {
        if (files.isEmpty()) {
            return false;
        }
        if (!rename(files.element(), file)) {
            return false;
        }
        files.remove();
        bytes -= Files.size(file);
        return true;
    }

    /** False between two file systems: the archive may be on a disk of its own. */
    private static boolean rename(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (AtomicMoveNotSupportedException e) {
            return false;
        }
    }

    /** Deletes all pooled files. */
    synchronized void clear() throws IOException {
        while (!files.isEmpty()) {
            Files.deleteIfExists(files.remove());
        }
        bytes = 0;
    }
}

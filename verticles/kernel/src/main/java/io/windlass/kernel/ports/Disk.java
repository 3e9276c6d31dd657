package io.windlass.kernel.ports;

import java.io.IOException;

/**
 * The files of one data directory, named by relative paths with {@code /} between parts; {@link
 * DiskPath} defines the valid names.
 *
 * <p>Every call may block and is made from a thread that may wait, never from an event loop; any
 * thread may call, but one path is written by one thread at a time. An {@link IOException} from a
 * write or a sync is final: the caller stops its replica and does not retry, because a page cache
 * after a failed sync cannot be trusted. Whether a retry would fail as well is not promised.
 *
 * <p>The data that {@link #read} and {@link #open} find is durable when they return, so callers
 * never act on data that a power failure could undo.
 */
public interface Disk extends ReadableDisk {
    /**
     * Atomically replaces a small file: after a crash at any moment the file has the old or the new
     * content, and when the call returns the new one is durable, name included. Missing directories
     * are made. When it fails, it may have either content, now and after a crash.
     */
    void replace(String path, byte[] content) throws IOException;

    /**
     * Starts a file of about {@code bytes} bytes that will atomically replace any file at {@code
     * path}.
     */
    DiskDraft draft(String path, long bytes) throws IOException;

    /**
     * Makes and opens a file of {@code bytes} (at least 1) zeros that are allocated, not sparse, so
     * that later writes neither grow it nor run out of space. Returns when its first part (up to 16
     * MiB) and its name are durable; the rest is filled in the background ahead of the writes.
     * Missing directories are made; an existing file is an error.
     *
     * <p>After a crash in the middle, or a failure, the file is absent or there in full size and
     * nothing but zeros.
     */
    DiskFile create(String path, long bytes) throws IOException;

    /** Like {@link #create}, for a size that is not needed again: no {@link #spares} of it are prepared. */
    default DiskFile createWithoutSpares(String path, long bytes) throws IOException {
        return create(path, bytes);
    }

    /**
     * Opens a file made by {@link #create}, with the size requested then, even if zero-filling was
     * interrupted. A missing file is an error, and so is one that is open already.
     */
    DiskFile open(String path) throws IOException;

    /**
     * Removes a file that nobody writes to; a missing one is no error. The removal is durable when
     * the call returns; after a crash in the middle the file is gone, or there as it was. Open
     * readers may then see arbitrary data, so they must verify checksums.
     */
    void delete(String path) throws IOException;

    /**
     * Removes a directory with everything below it; nobody may write there. Durable when the call
     * returns; after a crash in the middle any of the files may be left.
     */
    void deleteTree(String directory) throws IOException;

    /** Like {@link #delete}, but readers that have the file open still see its content. */
    default void unlink(String path) throws IOException {
        delete(path);
    }

    /**
     * Takes a short step of deleting a file, and frees its space even if it is still {@link #mapped}. Nobody may read
     * it. A file system that frees a large file at once delays the log's syncs meanwhile.
     *
     * @return whether more steps remain
     */
    default boolean deleteStep(String path) throws IOException {
        unlink(path);
        return false;
    }

    /**
     * Gives a file that nobody writes to another name, replacing the file of that name. Durable
     * when the call returns; after a crash in the middle the file has either name, or both.
     */
    default void move(String from, String to) throws IOException {
        replace(to, read(from).orElseThrow(() -> new IOException(from + " is missing")));
        delete(from);
    }

    /**
     * Estimates whether a {@link #create} of {@code bytes} bytes would succeed. For small sizes:
     * whether they can be written without using up the last free space.
     */
    boolean hasRoom(long bytes) throws IOException;

    /** The use of the disk's reserve. Cheap enough for every frame. */
    default DiskPressure pressure() throws IOException {
        return DiskPressure.NONE;
    }

    /**
     * The number of files of {@code bytes} that {@link #create} can make without any free space.
     */
    default int spares(long bytes) {
        return 0;
    }

    /** Frees space that is set aside for later files; false if there is none. */
    default boolean reclaim() throws IOException {
        return false;
    }

    /**
     * Whether a file has moved to the object store. A read of it never waits for the store: it
     * begins a fetch and throws a {@link StoredFileException}.
     */
    default boolean isStored(String path) {
        return false;
    }

    /** The same files for a reader that holds up nobody, and so waits for the object store. */
    default Disk waiting() {
        return this;
    }
}

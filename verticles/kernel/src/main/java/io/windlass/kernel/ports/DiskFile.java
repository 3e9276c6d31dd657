package io.windlass.kernel.ports;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * One preallocated file of fixed size.
 *
 * <p>One thread writes and syncs; any thread may read. An offset or a count outside the file is an
 * {@code Invariant}; after {@link #close} every call fails with an {@link IOException}. Closing
 * does not sync.
 */
public interface DiskFile extends DiskReader {

    /**
     * Writes all remaining bytes of {@code source} at {@code offset}; they must fit inside the
     * file. Waits if the background filling has not come that far. After a crash each 512-byte
     * sector that was not synced is as it was at the last sync or as any write since left it,
     * whatever happened to its neighbours.
     */
    void write(long offset, ByteBuffer source) throws IOException;

    /** Like {@link #write}, but the bytes go to the page cache, and the call does not wait. */
    default void writeCached(long offset, ByteBuffer source) throws IOException {
        write(offset, source);
    }

    /** Like {@link #writeCached}, as a store into a mapping: no system call. */
    default void writeMapped(long offset, ByteBuffer source) throws IOException {
        write(offset, source);
    }

    /**
     * Zero-fills the file up to {@code end} (at most its size), so that writes below it cannot run
     * out of space. Returns false if the disk is full; the part already filled stays writable, and
     * the call may be retried.
     */
    boolean prepare(long end) throws IOException;

    /** Makes everything written so far durable (fdatasync). */
    void sync() throws IOException;

    /** The bytes from the start that are filled, so that writes below them need no free space. */
    default long preparedBytes() {
        return bytes();
    }
}

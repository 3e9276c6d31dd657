package io.windlass.kernel.ports;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The reading side of a preallocated file.
 *
 * <p>A read sees every write that returned before it began, synced or not; one that overlaps a
 * write in progress may see any mixture. An offset outside the file is an {@code Invariant}; after
 * {@link #close} every call fails with an {@link IOException}.
 */
public interface DiskReader extends Closeable {
    /** The fixed size in bytes; also of a closed file. */
    long bytes();

    /**
     * Fills {@code target} from {@code offset} (up to and including the size) with a positioned
     * read and returns the count read, which is less than asked for, possibly 0, only at the end of
     * the file. For cold data: recovery, catch-up, history.
     */
    int read(long offset, ByteBuffer target) throws IOException;

    /**
     * Like {@link #read}, but copies out of the memory mapping: no system call for bytes that were
     * touched before; the first touch of a page may read it from the disk. For hot data.
     */
    int readMapped(long offset, ByteBuffer target) throws IOException;

    /** The file's mapping; empty if its bytes have to be copied. */
    default Optional<FileMapping> mapping() throws IOException {
        return Optional.empty();
    }

    /**
     * Releases the file; the name stays. Mapped memory is freed when its last reader is done. A
     * second call does nothing.
     */
    @Override
    void close() throws IOException;
}

package io.windlass.kernel.ports;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Function;

/** A file in memory, with a count of references. It is unmapped when its reader and all leases have released it. */
public interface FileMapping {
    /**
     * Runs {@code reader} on a direct, little-endian buffer over the whole file, whose position it must not move.
     *
     * <p>Java code may read that buffer and its slices only within this call, and only with their {@code get} and
     * {@code put} methods: a checksum or comparison in place would crash the process at a page that the disk fails to
     * read. A system call may read a slice as long as a {@link MappingLease} holds the mapping.
     *
     * @throws IOException if a page has failed, or the file is no longer mapped
     */
    <T> T read(Function<ByteBuffer, T> reader) throws IOException;

    void retain();

    void release();

    /** Whether its reader has closed the file, so that only leases keep it. */
    boolean isClosed();
}

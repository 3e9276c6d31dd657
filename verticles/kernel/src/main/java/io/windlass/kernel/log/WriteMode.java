package io.windlass.kernel.log;

import io.windlass.kernel.ports.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The way of appended frames into their segment. The same sync follows each, and the files are alike. */
public enum WriteMode {
    /** Past the page cache, where the file system allows it. */
    DIRECT,
    /** Into the page cache by a system call. */
    BUFFERED,
    /** Into the page cache by a store into a mapping. */
    MAPPED;

    void write(DiskFile file, long offset, ByteBuffer source) throws IOException {
        switch (this) {
            case DIRECT -> file.write(offset, source);
            case BUFFERED -> file.writeCached(offset, source);
            case MAPPED -> file.writeMapped(offset, source);
        }
    }

    /** The mode for bytes whose sync is far off, which does not wait for the disk. */
    WriteMode cached() {
        return this == DIRECT ? BUFFERED : this;
    }
}

package io.windlass.edge.files;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * A request for a file or directory of a node.
 *
 * <pre>
 *   request   kind u8 | path text | handle u64 | offset u64 | length u32
 *   answer    0 | content          1 (no such file)          2 | reason text
 * </pre>
 *
 * @param handle names an open file; the reader draws it
 */
record FileRequest(int kind, String path, long handle, long offset, int length) {
    /** Asks for the names of files, as texts. */
    static final int FILES = 1;

    /** Asks for the names of directories, as texts. */
    static final int DIRECTORIES = 2;

    /** Opens a file, and asks for its size as u64. */
    static final int OPEN = 3;

    /** Asks for bytes of a file. */
    static final int READ = 4;

    static final int CLOSE = 5;

    static final int DONE = 0;
    static final int MISSING = 1;
    static final int FAILED = 2;
    static final int READ_BYTES_MAX = 1 << 20;

    static FileRequest decode(byte[] bytes) {
        Source source = new Source(bytes);
        return new FileRequest(source.u8(), source.text(), source.u64(), source.u64(), source.u32());
    }

    byte[] encode() {
        return new Sink(128)
                .u8(kind)
                .text(path)
                .u64(handle)
                .u64(offset)
                .u32(length)
                .toBytes();
    }
}

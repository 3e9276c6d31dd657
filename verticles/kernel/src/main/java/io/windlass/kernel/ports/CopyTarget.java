package io.windlass.kernel.ports;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The target of a copy of a data directory, file by file; {@link DiskPath} defines the names. One
 * thread uses it.
 */
public interface CopyTarget {
    /** Keeps nothing: a copy to it only checks its source. */
    CopyTarget NONE = new CopyTarget() {
        @Override
        public void append(String path, ByteBuffer content) {}

        @Override
        public void discard(String path) {}
    };

    /** Appends the remaining bytes of {@code content} to a file, creating it if needed. */
    void append(String path, ByteBuffer content) throws IOException;

    /** Appends all that {@code file} had when it was opened, through the buffer {@code block}. */
    default void appendAll(String path, DiskReader file, ByteBuffer block) throws IOException {
        long at = 0;
        do {
            file.read(at, block.clear().limit((int) Math.min(block.capacity(), file.bytes() - at)));
            if (block.position() == 0 && at < file.bytes()) {
                throw new IOException(path + " has shrunk while it was copied: try again");
            }
            at += block.position();
            append(path, block.flip());
        } while (at < file.bytes());
    }

    /** Deletes a copied file, if it exists. */
    void discard(String path) throws IOException;
}

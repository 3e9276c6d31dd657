package io.windlass.edge.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A small file that gives its space to the records of replicas when another program has filled the
 * disk to the last block, so that a node still starts and elects leaders. Any thread.
 */
final class Ballast {
    private static final int BYTES = 256 << 10;

    private final Path root;
    private final Path file;
    private volatile boolean isKept;

    Ballast(Path root) {
        this.root = root;
        this.file = FileNames.ballast(root);
    }

    /** Writes the file unless it is there. */
    void keep() throws IOException {
        if (!isKept) {
            write();
        }
    }

    private synchronized void write() throws IOException {
        if (file.toFile().length() < BYTES) {
            Files.write(file, new byte[BYTES]);
        }
        isKept = true;
    }

    /** Deletes the file if the disk has less free space than it holds. */
    synchronized void dropIfNeeded() throws IOException {
        if (!Space.has(root, BYTES, 0)) {
            isKept = false;
            Files.deleteIfExists(file);
        }
    }
}

package io.windlass.edge.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Checks free disk space against reserves.
 *
 * <p>The last reserve is for small writes that must not fail, such as a replica's record. Spare
 * files leave a larger reserve, so that active segments take priority.
 */
final class Space {
    /** The space that the filling of a file in use leaves free, in bytes. */
    static final long LAST = 1L << 20;

    /** The least space that a new file or a spare leaves free, in bytes. */
    static final long AHEAD = 2L << 20;

    private Space() {}

    /** Whether {@code bytes} fit with at least {@code left} bytes to spare. */
    static boolean has(Path place, long bytes, long left) {
        // Files.getFileStore would read the whole mount table first.
        return place.toFile().getUsableSpace() >= bytes + left;
    }

    /** Throws unless {@code bytes} fit with at least {@code left} bytes to spare. */
    static void require(Path place, long bytes, long left) throws IOException {
        if (!has(place, bytes, left)) {
            throw new IOException("the disk is full: " + place + " was not filled");
        }
    }
}

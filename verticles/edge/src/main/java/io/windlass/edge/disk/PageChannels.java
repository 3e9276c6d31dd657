package io.windlass.edge.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the files of one directory.
 *
 * @param direct whether its file system supports direct I/O
 */
record PageChannels(boolean direct, WriteSizes sizes) {
    private static final Logger LOG = LoggerFactory.getLogger(PageChannels.class);

    /** Probes {@code directory} for direct I/O support with a temporary file. */
    static PageChannels in(Path directory) throws IOException {
        Path file = FileNames.probe(directory);
        Files.write(file, new byte[0]);
        try {
            return new PageChannels(takesPages(file), new WriteSizes());
        } finally {
            Files.delete(file);
        }
    }

    /**
     * Returns the opener for a file of size {@code bytes}. Files smaller than one fill step are not
     * logs but single values, often overwritten and rarely synced, which suit the page cache.
     */
    PageChannels of(long bytes) {
        return new PageChannels(direct && bytes >= ZeroFill.STEP_BYTES, sizes);
    }

    PageChannel open(Path file, OpenOption... options) throws IOException {
        return PageChannel.open(file, direct, sizes, options);
    }

    private static boolean takesPages(Path file) {
        try (FileChannel channel = PageChannel.openDirect(file)) {
            return channel.write(WholePages.alignedBuffer(WholePages.BYTES), 0) == WholePages.BYTES;
        } catch (IOException | UnsupportedOperationException e) {
            // In-memory file systems have no direct I/O; a full disk will surface later.
            LOG.info("files below {} are written through the page cache: {}", file.getParent(), e);
            return false;
        }
    }
}

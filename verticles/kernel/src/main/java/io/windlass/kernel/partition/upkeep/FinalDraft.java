package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/**
 * A final file that is being written. Each piece is a separate member of the gzip file (RFC 1952,
 * section 2.2) with its length and checksum, so {@code gzip -t} checks all of it. Used on the
 * reader's loop.
 */
final class FinalDraft {
    private final Disk disk;
    private final String path;
    private final long bytes;
    private Optional<DiskDraft> begun = Optional.empty();

    /** Prepares a file of about {@code bytes} bytes without writing yet. */
    FinalDraft(Disk disk, String path, long bytes) {
        this.disk = disk;
        this.path = path;
        this.bytes = bytes;
    }

    /** Appends a piece. On failure the file is discarded. */
    void append(String lines) throws IOException {
        ByteArrayOutputStream piece = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(piece)) {
            gzip.write(lines.getBytes(StandardCharsets.UTF_8));
        }
        DiskDraft draft = begun();
        try {
            draft.append(ByteBuffer.wrap(piece.toByteArray()));
        } catch (IOException | RuntimeException e) {
            draft.close();
            throw e;
        }
    }

    /** Installs the file atomically. */
    void finish() throws IOException {
        try (DiskDraft draft = begun()) {
            draft.finish();
        }
    }

    private DiskDraft begun() throws IOException {
        if (begun.isEmpty()) {
            if (!disk.hasRoom(bytes)) {
                throw new IOException("no space for a file of " + bytes + " bytes: " + path);
            }
            begun = Optional.of(disk.draft(path, bytes));
        }
        return begun.get();
    }
}

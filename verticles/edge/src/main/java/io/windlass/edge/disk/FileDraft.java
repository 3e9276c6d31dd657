package io.windlass.edge.disk;

import io.windlass.kernel.ports.DiskDraft;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** A file written under a temporary name and renamed atomically when complete. */
final class FileDraft implements DiskDraft {
    /**
     * The bytes written per sync. A larger backlog on the device would delay concurrent log syncs.
     */
    private static final int STEP_BYTES = 1 << 20;

    private final Path file;
    private final Path temporary;
    private final PageChannel channel;
    private final ByteBuffer step;
    private long length;

    private FileDraft(Path file, Path temporary, PageChannel channel, int stepBytes) {
        this.file = file;
        this.temporary = temporary;
        this.channel = channel;
        this.step = WholePages.alignedBuffer(stepBytes);
    }

    /** Starts a file; {@code bytes} is only a size hint. */
    static FileDraft begin(Path file, PageChannels channels, UsedFiles used, long bytes) throws IOException {
        Path temporary = FileNames.temporary(file);
        Directories.make(file.getParent());
        if (bytes < UsedFiles.LARGE_BYTES || !used.moveTo(temporary)) {
            Files.deleteIfExists(temporary);
        }
        PageChannel channel = channels.open(temporary, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        return new FileDraft(file, temporary, channel, stepBytes(bytes));
    }

    /** The buffer size, rounded up to whole pages so that every step is page-aligned. */
    private static int stepBytes(long bytes) {
        return (int) WholePages.next(Math.min(Math.max(1, bytes), STEP_BYTES));
    }

    @Override
    public void append(ByteBuffer source) throws IOException {
        while (source.hasRemaining()) {
            int count = Math.min(source.remaining(), step.remaining());
            step.put(source.slice(source.position(), count));
            source.position(source.position() + count);
            if (!step.hasRemaining()) {
                writeStep();
            }
        }
    }

    @Override
    public void finish() throws IOException {
        writeStep();
        if (channel.size() > length) {
            channel.truncate(length);
        }
        channel.force(true);
        channel.close();
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        Directories.sync(file.getParent());
    }

    /** Deletes an unfinished draft, which frees space on a full disk. */
    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            channel.close();
            Files.deleteIfExists(temporary);
        }
    }

    private void writeStep() throws IOException {
        int count = step.position();
        channel.writeAligned(step.flip(), length);
        step.clear();
        length += count;
        if (count == STEP_BYTES) {
            channel.force(false);
        }
    }
}

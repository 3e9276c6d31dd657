package io.windlass.edge.disk;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.FileMapping;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A preallocated file opened for reading, with or without a concurrent writer. One thread uses it.
 */
final class ReadingFile implements DiskReader {
    private final Path file;
    private final FileChannel channel;
    private final long bytes;
    private Optional<MappedView> view = Optional.empty();

    private ReadingFile(Path file, FileChannel channel, long bytes) {
        this.file = file;
        this.channel = channel;
        this.bytes = bytes;
    }

    /** Opens a file under its final name or its preallocation name. */
    static ReadingFile open(Path file) throws IOException {
        return underItsName(file, path -> {
            FileChannel channel = FileChannels.open(path, StandardOpenOption.READ);
            long bytes = FileNames.wantedBytes(path).orElse(channel.size());
            return new ReadingFile(file, channel, bytes);
        });
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public int read(long offset, ByteBuffer target) throws IOException {
        int count = there(offset, target);
        ByteBuffer part = target.slice(target.position(), count);
        while (part.hasRemaining() && channel.read(part, offset + part.position()) >= 0) {
            // Repeat after a partial read.
        }
        target.position(target.position() + part.position());
        return part.position();
    }

    @Override
    public int readMapped(long offset, ByteBuffer target) throws IOException {
        int count = there(offset, target);
        if (count == 0) {
            return 0;
        }
        view().read(offset, target, count);
        return count;
    }

    @Override
    public Optional<FileMapping> mapping() throws IOException {
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
        boolean fitsBuffer = bytes > 0 && bytes <= MappedView.wholePages(Integer.MAX_VALUE);
        try {
            return fitsBuffer ? Optional.of(view()) : Optional.empty();
        } catch (IOException movedOrDeleted) {
            // A mapping needs the file's name, and the open channel does not.
            return Optional.empty();
        }
    }

    private MappedView view() throws IOException {
        if (view.isEmpty()) {
            view = Optional.of(underItsName(file, path -> MappedView.readOnly(path, bytes)));
        }
        return view.get();
    }

    @Override
    public void close() throws IOException {
        view.ifPresent(MappedView::close);
        view = Optional.empty();
        channel.close();
    }

    /**
     * Opens {@code file} under its current name, allowing for a concurrent rename when it becomes
     * full.
     */
    private static <T> T underItsName(Path file, Opening<T> opening) throws IOException {
        Optional<Path> filling = Files.exists(file) ? Optional.empty() : FileNames.findFilling(file);
        if (filling.isEmpty()) {
            return opening.run(file);
        }
        try {
            return opening.run(filling.get());
        } catch (IOException becameFull) {
            return opening.run(file);
        }
    }

    /** The number of requested bytes that currently exist on disk. */
    private int there(long offset, ByteBuffer target) throws IOException {
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
        Invariant.hold(offset >= 0 && offset <= bytes, "a read outside of its file");
        return (int) Math.max(0, Math.min(target.remaining(), Math.min(bytes, channel.size()) - offset));
    }

    /** Opens a path. */
    @FunctionalInterface
    private interface Opening<T> {
        T run(Path path) throws IOException;
    }
}

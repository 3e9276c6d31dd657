package io.windlass.edge.disk;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.DiskFile;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A preallocated file: written and read through a channel or a mapping. */
final class SegmentFile implements DiskFile {
    private final PageChannel channel;
    private final long bytes;
    private final Runnable whenClosed;
    private final FailureLatch latch = new FailureLatch();
    private final ZeroFill fill;
    private Path path;
    private volatile MappedView view;
    private MappedView writable;
    private volatile boolean closed;

    /**
     * Wraps an open channel. The file is at {@code path} now and moves to {@code fullPath} once it
     * is fully preallocated; the two are equal if it already is.
     */
    SegmentFile(PageChannel channel, ZeroFill.Extent extent, Path path, Path fullPath, Runnable whenClosed) {
        this.channel = channel;
        this.bytes = extent.bytes();
        this.path = path;
        this.whenClosed = whenClosed;
        this.fill = new ZeroFill(channel, latch, extent, new Naming(fullPath));
    }

    /** This file's preallocation, which the background filler also advances. */
    ZeroFill fill() {
        return fill;
    }

    /** Declares that the file contains only zeros; call before the first write. */
    void holdsZeros() {
        channel.holdsZeros();
    }

    void noteUnwrittenBlocks() {
        channel.noteUnwrittenBlocks();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void write(long offset, ByteBuffer source) throws IOException {
        reach(offset, source);
        latch.run(() -> channel.write(source, offset));
    }

    @Override
    public void writeCached(long offset, ByteBuffer source) throws IOException {
        reach(offset, source);
        latch.run(() -> channel.writeCached(source, offset));
    }

    @Override
    public void writeMapped(long offset, ByteBuffer source) throws IOException {
        reach(offset, source);
        latch.run(() -> store(offset, source));
    }

    private void store(long offset, ByteBuffer source) throws IOException {
        long end = offset + source.remaining();
        if (end > MappedView.wholePages(fill.filled())) {
            // The file ends within this page, which no mapping covers.
            channel.writeCached(source, offset);
        } else {
            writableUpTo(end).write(offset, source);
            channel.noteMappedWrite(end);
        }
    }

    /** Maps the file anew when the writer passes the part that was filled at the last mapping. */
    private synchronized MappedView writableUpTo(long end) throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        if (writable == null || writable.bytes() < end) {
            MappedView shorter = writable;
            writable = MappedView.writable(path, fill.filled());
            if (shorter != null) {
                shorter.close();
            }
        }
        return writable;
    }

    /** Waits until the file is filled as far as a write goes. */
    private void reach(long offset, ByteBuffer source) throws IOException {
        long end = offset + source.remaining();
        Invariant.hold(offset >= 0 && end <= bytes, "a write outside of its file");
        fill.use(end);
        latch.run(() -> {
            fill.upTo(end);
            channel.expect(source.remaining(), fill.filled());
        });
    }

    @Override
    public boolean prepare(long end) throws IOException {
        Invariant.hold(end >= 0 && end <= bytes, "a file was to be filled behind its end");
        if (closed) {
            throw new ClosedChannelException();
        }
        try {
            fill.upTo(end);
            return true;
        } catch (IOException noSpace) {
            // A failed sync has latched the file, and the next write reports it.
            return false;
        }
    }

    @Override
    public long preparedBytes() {
        return fill.filled();
    }

    @Override
    public void sync() throws IOException {
        latch.run(() -> channel.force(false));
    }

    @Override
    public int read(long offset, ByteBuffer target) throws IOException {
        int count = countAt(offset, target);
        int there = filledAt(offset, count);
        ByteBuffer part = target.slice(target.position(), there);
        while (part.hasRemaining()) {
            if (channel.read(part, offset + part.position()) < 0) {
                throw new EOFException("a file is shorter than what was filled of it");
            }
        }
        target.position(target.position() + there);
        putZeros(target, count - there);
        return count;
    }

    @Override
    public int readMapped(long offset, ByteBuffer target) throws IOException {
        int count = countAt(offset, target);
        int there = filledAt(offset, count);
        if (there > 0) {
            view().read(offset, target, there);
        }
        putZeros(target, count - there);
        return count;
    }

    @Override
    public void close() throws IOException {
        fill.stop();
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            if (view != null) {
                view.close();
            }
            if (writable != null) {
                writable.close();
            }
        }
        try {
            channel.close();
        } finally {
            whenClosed.run();
        }
    }

    private int countAt(long offset, ByteBuffer target) throws IOException {
        Invariant.hold(offset >= 0 && offset <= bytes, "a read outside of its file");
        if (closed) {
            throw new ClosedChannelException();
        }
        return (int) Math.min(target.remaining(), bytes - offset);
    }

    /** The stored length of {@code count} bytes at {@code offset}; the rest read as zeros. */
    private int filledAt(long offset, int count) {
        return (int) Math.max(0, Math.min(count, fill.filled() - offset));
    }

    private static void putZeros(ByteBuffer target, int count) {
        int left = count;
        while (left > 0) {
            int part = Math.min(left, ZeroFill.STEP_BYTES);
            target.put(ZeroFill.zeros(part));
            left -= part;
        }
    }

    private MappedView view() throws IOException {
        MappedView open = view;
        return open != null ? open : openView();
    }

    private synchronized MappedView openView() throws IOException {
        if (closed) {
            throw new ClosedChannelException();
        }
        if (view == null) {
            view = MappedView.readOnly(path, bytes);
        }
        return view;
    }

    /** Renames the file to its final name once it is fully preallocated. */
    private final class Naming implements ZeroFill.End {
        private final Path fullPath;

        Naming(Path fullPath) {
            this.fullPath = fullPath;
        }

        @Override
        public void beforeStep(int count) throws IOException {
            Space.require(fullPath.getParent(), count, Space.LAST);
        }

        @Override
        public void full() throws IOException {
            synchronized (SegmentFile.this) {
                Files.move(path, fullPath, StandardCopyOption.ATOMIC_MOVE);
                path = fullPath;
            }
            Directories.sync(fullPath.getParent());
        }

        @Override
        public void failed() {
            // The filled part stays usable; a writer that needs more gets the failure.
        }
    }
}

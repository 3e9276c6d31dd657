package io.windlass.edge.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A file channel that writes whole pages with direct I/O where the file system supports it.
 *
 * <p>In a pre-existing file only large writes are direct, because a partial last page would have to
 * be read first. Each page is written through one path at a time, and the OS keeps both paths and
 * the file's mappings coherent. The package page explains why there are two. One thread writes; any
 * thread may read, or append zeros beyond the writer's range.
 */
public final class PageChannel implements Closeable {
    /** From this size on, copying into the page cache costs more than a separate direct write. */
    private static final int LARGE_BYTES = 256 << 10;

    /** After this many small writes in a row, more are expected. */
    private static final int SMALL_WRITES = 16;

    private final WriteSizes sizes;
    private final FileChannel cached;
    private final Optional<WholePages> direct;
    private final ByteBuffer page = ByteBuffer.allocateDirect(WholePages.BYTES);
    private long zerosFrom = Long.MAX_VALUE;
    private long sizeSeen;
    private volatile boolean hasUnwrittenBlocks;
    private long smallWrites;
    private long zeroedTo;

    private PageChannel(FileChannel cached, Optional<WholePages> direct, WriteSizes sizes) {
        this.sizes = sizes;
        this.cached = cached;
        this.direct = direct;
    }

    /** A channel that writes everything through the page cache. */
    static PageChannel cached(FileChannel channel) {
        return new PageChannel(channel, Optional.empty(), new WriteSizes());
    }

    /** Opens a file, with an additional direct I/O channel if {@code direct}. */
    static PageChannel open(Path file, boolean direct, WriteSizes sizes, OpenOption... options) throws IOException {
        FileChannel cached = FileChannels.open(file, options);
        if (!direct) {
            return new PageChannel(cached, Optional.empty(), sizes);
        }
        try {
            return new PageChannel(cached, Optional.of(new WholePages(openDirect(file))), sizes);
        } catch (IOException e) {
            cached.close();
            throw e;
        }
    }

    /** Opens a direct I/O channel; fails if the file system does not support it. */
    public static FileChannel openDirect(Path file) throws IOException {
        return FileChannels.open(file, StandardOpenOption.WRITE, directOption());
    }

    /** Looks the option up by name, because javac has a warning for its class that cannot be suppressed. */
    private static OpenOption directOption() throws IOException {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (ReflectiveOperationException missing) {
            throw new IOException("this Java runtime has no direct I/O", missing);
        }
    }

    /**
     * Declares that the file contains only zeros, so a partial page can be padded with zeros
     * instead of being read from disk first.
     */
    void holdsZeros() {
        zerosFrom = 0;
    }

    /** Whether some zeros were only allocated. The first sync of such a block also writes metadata. */
    boolean hasUnwrittenBlocks() {
        return hasUnwrittenBlocks;
    }

    void noteUnwrittenBlocks() {
        hasUnwrittenBlocks = true;
    }

    /** Appends at most one step of zeros, which are only allocated while writes are large. */
    void extend(long from, long to) throws IOException {
        if (sizes.areLarge() && FileChannels.allocate(cached, from, to)) {
            noteUnwrittenBlocks();
        } else {
            writeAligned(ZeroFill.zeros((int) (to - from)), from);
        }
    }

    /** Notes the size of the next write. Ahead of small ones, writes allocated zeros below {@code filled} after all. */
    void expect(int bytes, long filled) throws IOException {
        sizes.add(bytes);
        smallWrites = bytes < WriteSizes.LARGE_BYTES ? smallWrites + 1 : 0;
        if (hasUnwrittenBlocks && smallWrites > SMALL_WRITES && zerosFrom >= zeroedTo && zerosFrom < filled) {
            zeroedTo = Math.min(filled, zerosFrom + ZeroFill.STEP_BYTES);
            writeAligned(ZeroFill.zeros((int) (zeroedTo - zerosFrom)), zerosFrom);
        }
    }

    /** Writes all that remains of the source. */
    void write(ByteBuffer source, long offset) throws IOException {
        long end = offset + source.remaining();
        if (direct.isPresent() && isKnown(direct.get(), offset, end)) {
            direct.get().write(source, offset);
        } else {
            writeUnknown(source, offset);
        }
        zerosFrom = Math.max(zerosFrom, WholePages.next(end));
    }

    /** Writes an aligned buffer, with direct I/O if it consists of whole pages. */
    void writeAligned(ByteBuffer source, long offset) throws IOException {
        boolean wholePages = (offset | source.remaining()) % WholePages.BYTES == 0;
        if (direct.isPresent() && wholePages) {
            direct.get().writeAligned(source, offset);
        } else {
            FileChannels.writeFully(cached, source, offset);
        }
    }

    /** Like {@link FileChannel#read(ByteBuffer, long)}. */
    int read(ByteBuffer target, long offset) throws IOException {
        return cached.read(target, offset);
    }

    /** Like {@link FileChannel#force}. */
    void force(boolean metadata) throws IOException {
        cached.force(metadata);
    }

    /** Truncates the file to {@code length}. */
    void truncate(long length) throws IOException {
        cached.truncate(length);
    }

    /** The length of the file now. */
    long size() throws IOException {
        return cached.size();
    }

    boolean isOpen() {
        return cached.isOpen();
    }

    @Override
    public void close() throws IOException {
        try {
            cached.close();
        } finally {
            if (direct.isPresent()) {
                direct.get().close();
            }
        }
    }

    /** Whether the other bytes of the first and last page of the range are known without a read. */
    private boolean isKnown(WholePages pages, long from, long to) throws IOException {
        boolean beginIsKnown = from % WholePages.BYTES == 0 || pages.holds(WholePages.begin(from));
        long last = WholePages.begin(to);
        boolean endIsKnown = last == to || last >= zerosFrom || pages.holds(last);
        return beginIsKnown && endIsKnown && WholePages.next(to) <= sizeFor(to);
    }

    private void writeUnknown(ByteBuffer source, long offset) throws IOException {
        long at = offset;
        if (direct.isPresent()) {
            direct.get().forget();
            at = writeLarge(direct.get(), source, at);
        }
        writeCached(source, at);
    }

    /** Notes a write up to {@code end} that went through a mapping of the file. */
    void noteMappedWrite(long end) {
        direct.ifPresent(WholePages::forget);
        zerosFrom = Math.max(zerosFrom, WholePages.next(end));
    }

    /** Writes all that remains of the source through the page cache. */
    void writeCached(ByteBuffer source, long offset) throws IOException {
        direct.ifPresent(WholePages::forget);
        long at = offset;
        long end = at + source.remaining();
        long lastPage = WholePages.begin(end);
        if (lastPage < zerosFrom || lastPage == end) {
            writePart(source, at, source.remaining());
        } else {
            at = writePart(source, at, (int) Math.max(0, lastPage - at));
            writeWithZeros(source, at);
        }
        zerosFrom = Math.max(zerosFrom, WholePages.next(end));
    }

    /**
     * Writes the whole pages of a large {@code source} directly; returns the offset of the
     * remainder.
     */
    private long writeLarge(WholePages pages, ByteBuffer source, long offset) throws IOException {
        if (source.remaining() < LARGE_BYTES) {
            return offset;
        }
        long from = writePart(source, offset, (int) (WholePages.next(offset) - offset));
        int count = (int) WholePages.begin(source.remaining());
        pages.write(part(source, count), from);
        return from + count;
    }

    private long writePart(ByteBuffer source, long at, int count) throws IOException {
        FileChannels.writeFully(cached, part(source, count), at);
        return at + count;
    }

    /** Writes a partial page, padded with zeros to the end of the page or file. */
    private void writeWithZeros(ByteBuffer source, long at) throws IOException {
        long end = Math.min(WholePages.next(at + source.remaining()), sizeFor(at + source.remaining()));
        page.clear().limit((int) (end - at)).put(source);
        page.put(ZeroFill.zeros(page.remaining()));
        FileChannels.writeFully(cached, page.flip(), at);
    }

    /**
     * Returns the cached file size, refreshed only if the page of {@code offset} ends beyond it.
     *
     * <p>Querying the size before each write is expensive: since Linux 6.13 (multigrain
     * timestamps), a stat makes the next write update the change time, so its sync must also write
     * the inode. That cost a third of the time of a node at half load.
     */
    private long sizeFor(long offset) throws IOException {
        if (WholePages.next(offset) > sizeSeen) {
            sizeSeen = size();
        }
        return sizeSeen;
    }

    private static ByteBuffer part(ByteBuffer source, int count) {
        ByteBuffer part = source.slice(source.position(), count);
        source.position(source.position() + count);
        return part;
    }
}

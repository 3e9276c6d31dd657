package io.windlass.edge.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Writes whole pages with direct I/O and caches the last page, which the next append rewrites. Used
 * by one thread, except for {@link #writeAligned}.
 */
final class WholePages implements Closeable {
    /** The page size, to which direct I/O must align offsets, lengths and buffer addresses. */
    static final int BYTES = 4096;

    private static final int PIECE_BYTES = 1 << 20;
    private static final long NONE = -1;

    private final FileChannel channel;
    private final ByteBuffer last = ByteBuffer.allocateDirect(BYTES);
    private ByteBuffer piece = ByteBuffer.allocateDirect(0);
    private long lastAt = NONE;

    /** Wraps a channel that was opened for direct I/O. */
    WholePages(FileChannel channel) {
        this.channel = channel;
    }

    /** Allocates a page-aligned direct buffer. */
    static ByteBuffer alignedBuffer(int bytes) {
        return ByteBuffer.allocateDirect(bytes + 2 * BYTES).alignedSlice(BYTES).slice(0, bytes);
    }

    /** The offset of the page that holds {@code offset}. */
    static long begin(long offset) {
        return offset - offset % BYTES;
    }

    /** Rounds {@code offset} up to a page boundary. */
    static long next(long offset) {
        return begin(offset + BYTES - 1);
    }

    /** Whether the page at the offset {@code page} is cached. */
    boolean holds(long page) {
        return page == lastAt;
    }

    /** Invalidates the cached page, because it is about to be written through the page cache. */
    void forget() {
        lastAt = NONE;
    }

    /**
     * Writes all of {@code source}, padding the final page with its cached content or with zeros.
     * An unaligned {@code offset} must lie in the cached page.
     */
    void write(ByteBuffer source, long offset) throws IOException {
        long at = offset;
        while (source.hasRemaining()) {
            at += writePiece(source, at);
        }
    }

    /** Writes an aligned buffer of whole pages. */
    void writeAligned(ByteBuffer source, long offset) throws IOException {
        FileChannels.writeFully(channel, source, offset);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private int writePiece(ByteBuffer source, long at) throws IOException {
        int head = (int) (at - begin(at));
        int count = Math.min(source.remaining(), PIECE_BYTES - head);
        int end = (int) next(head + (long) count);
        ByteBuffer pages = room(end).limit(end);
        if (head > 0) {
            pages.put(last.slice(0, head));
        }
        pages.put(source.slice(source.position(), count));
        source.position(source.position() + count);
        putRest(pages, begin(at + count));
        keepLast(pages, begin(at), end);
        FileChannels.writeFully(channel, pages.flip(), begin(at));
        return count;
    }

    private void putRest(ByteBuffer pages, long page) {
        int from = pages.position() % BYTES;
        if (holds(page) && from > 0) {
            pages.put(last.slice(from, BYTES - from));
        }
        pages.put(ZeroFill.zeros(pages.remaining()));
    }

    private void keepLast(ByteBuffer pages, long from, int end) {
        last.clear().put(pages.slice(end - BYTES, BYTES));
        lastAt = from + end - BYTES;
    }

    /** Returns the staging buffer, which grows on demand because most writes are small. */
    private ByteBuffer room(int bytes) {
        if (piece.capacity() < bytes) {
            piece = alignedBuffer(Math.min(PIECE_BYTES, Integer.highestOneBit(bytes) << 1));
        }
        return piece.clear();
    }
}

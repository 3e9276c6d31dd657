package io.windlass.kernel.log;

import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Reads the frames of a log as they stand, from any index on, for members of the group that lack
 * them. A read that continues the last one needs no search.
 *
 * <p>Confined to one thread, which may wait for the disk.
 */
public final class LogFeed implements Closeable {
    private final ReadableDisk disk;
    private final LogSettings settings;
    private final int bytesMax;

    /** Allocated on first use, since most members never lag. */
    private ByteBuffer block = room(0);

    private Optional<DiskReader> file = Optional.empty();
    private long segment;
    private long offset;
    private long index;
    private LogSeam seam = LogSeam.START;

    /**
     * A feed of a log.
     *
     * @param bytesMax how much is read at once, if no frame is larger
     */
    public LogFeed(ReadableDisk disk, LogSettings settings, int bytesMax) {
        this.disk = disk;
        this.settings = settings;
        this.bytesMax = bytesMax;
    }

    /**
     * A run of consecutive frames.
     *
     * @param previous the log before them, as far as its last segment shows
     * @param count how many there are
     * @param bytes the concatenated frames
     */
    public record Frames(LogSeam previous, int count, byte[] bytes) {
        /** Passes the frames through {@code gate}, and returns the term of the last one. */
        public int pass(FrameGate gate) {
            ByteBuffer all = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            int last = previous.term();
            for (int at = 0; at < bytes.length; ) {
                LogFrameHeader header = LogFrameHeader.read(all, at).orElseThrow();
                gate.admits(header);
                last = header.term();
                at += header.length();
            }
            return last;
        }
    }

    /**
     * Reads as many frames after index {@code previous} as fit, at least one.
     *
     * @param until the last index to read, which must be in the log
     */
    public Frames behind(long previous, long until) throws IOException {
        if (file.isEmpty() || previous != index) {
            seek(previous);
        }
        LogSeam before = seam;
        long first = index;
        int used = 0;
        while (used == 0) {
            fill();
            used = take(until);
            if (used == 0) {
                if (!settings.segments(disk).contains(index + 1)) {
                    throw damage();
                }
                open(index + 1);
            }
        }
        offset += used;
        byte[] bytes = new byte[used];
        block.get(0, bytes);
        return new Frames(before, (int) (index - first), bytes);
    }

    /** The seam after the frame {@code last}, which the log has reached; empty if it is no longer retained. */
    public Optional<LogSeam> seam(long last) throws IOException {
        if (file.isEmpty() || last != index) {
            if (!keeps(last)) {
                return Optional.empty();
            }
            seek(last);
        }
        int term = seam.term();
        return seam.stamp() == 0 && segment > 1 ? seam(segment - 1).map(older -> older.in(term)) : Optional.of(seam);
    }

    /** Whether the frames after {@code previous} are still retained. */
    public boolean keeps(long previous) throws IOException {
        return segmentOf(previous).isPresent();
    }

    /** The segment that has a frame, or the first one for index 0; empty if it has gone. */
    private Optional<Long> segmentOf(long frame) throws IOException {
        List<Long> segments = settings.segments(disk);
        List<Long> plain = settings.plainSegments(disk);
        for (int i = segments.size() - 1; i >= 0; i--) {
            long first = segments.get(i);
            // An archived segment is never blank, and may be in the object store.
            if (first == 1 || (first <= frame && !(plain.contains(first) && settings.isBlank(disk, first)))) {
                return Optional.of(first);
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        if (file.isPresent()) {
            file.get().close();
            file = Optional.empty();
        }
    }

    /**
     * Positions the feed after the frame {@code previous}. A search that had to wait for the object
     * store goes on where it was.
     */
    private void seek(long previous) throws IOException {
        long wanted = segmentOf(previous).orElse(1L);
        if (file.isEmpty() || wanted != segment || index > previous) {
            close();
            seam = LogSeam.START;
            open(wanted);
        }
        while (index < previous) {
            fill();
            int used = take(previous);
            if (used == 0) {
                throw damage();
            }
            offset += used;
        }
    }

    private void open(long firstIndex) throws IOException {
        if (firstIndex == segment && file.isPresent() && offset == SegmentHeader.BYTES) {
            throw damage();
        }
        DiskReader next = settings.open(disk, firstIndex);
        close();
        if (block.capacity() == 0) {
            block = room(bytesMax);
        }
        file = Optional.of(next);
        segment = firstIndex;
        offset = SegmentHeader.BYTES;
        index = firstIndex - 1;
    }

    /**
     * Advances over the block's complete frames up to {@code until}, and returns their total size.
     */
    private int take(long until) {
        int used = 0;
        int term = seam.term();
        int stampedAt = -1;
        while (index < until) {
            Optional<LogFrameHeader> next = LogFrameHeader.read(block, used);
            if (next.isEmpty() || next.get().index() != index + 1) {
                break;
            }
            stampedAt = next.get().stamp() == 0 ? stampedAt : used;
            used += next.get().length();
            index++;
            term = next.get().term();
        }
        seam = (stampedAt < 0 ? seam : seamOf(stampedAt)).in(term);
        return used;
    }

    /** The frame's own checksum is of no use, since it covers a commit index that differs between replicas. */
    private LogSeam seamOf(int at) {
        LogFrameHeader header = LogFrameHeader.read(block, at).orElseThrow();
        CRC32C events = new CRC32C();
        events.update(block.slice(at + LogFrameHeader.BYTES, header.length() - LogFrameHeader.BYTES));
        return new LogSeam(header.term(), header.stamp(), (int) events.getValue());
    }

    private void fill() throws IOException {
        read();
        int length = block.limit() < Integer.BYTES ? 0 : block.getInt(0);
        if (length > block.capacity() && length <= settings.frameBytesMax()) {
            block = room(Math.max(length, bytesMax));
            read();
        }
    }

    private void read() throws IOException {
        file.orElseThrow().read(offset, block.clear());
        block.flip();
    }

    private DamagedLogException damage() {
        return new DamagedLogException(settings.path(segment), offset, "the entry " + (index + 1) + " is unreadable");
    }

    private static ByteBuffer room(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}

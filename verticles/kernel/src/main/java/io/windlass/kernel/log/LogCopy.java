package io.windlass.kernel.log;

import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * Copies a log from its first frame and verifies every frame, while a node may be appending to it.
 *
 * <p>Files are copied without their trailing zeros; recovery and the appender treat a short segment
 * as full and continue in the next. Not thread-safe.
 */
public final class LogCopy implements Closeable {
    private final ReadableDisk disk;
    private final LogSettings settings;
    private final CopyTarget target;
    private final ByteBuffer block;
    private FrameGate gate = new FrameGate(1);
    private Optional<DiskReader> file = Optional.empty();
    private long segment;
    private long offset;
    private long index;
    private int term;
    private long timeNanos;
    private boolean bounded;
    private long lastSequence = Long.MAX_VALUE;

    /**
     * The limits at which a copy stops.
     *
     * @param index the newest index to copy, which was committed
     * @param term the latest term to copy
     * @param timeNanos the latest frame time to copy
     */
    public record Bounds(long index, int term, long timeNanos) {
        private boolean admit(LogFrameHeader frame) {
            return frame.index() <= index && frame.term() <= term && frame.timeNanos() <= timeNanos;
        }
    }

    /** Receives the progress of a copy. */
    public interface Progress {
        /** The frame with this index was copied, with all before it. */
        void at(long index);
    }

    /**
     * Prepares a copy without starting it.
     *
     * @param block the read buffer, larger than a frame; other copies may use it between calls
     */
    public LogCopy(ReadableDisk disk, LogSettings settings, CopyTarget target, ByteBuffer block) {
        this.disk = disk;
        this.settings = settings;
        this.target = target;
        this.block = block.duplicate().order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Starts the copy at segment {@code first}, for a trimmed log. Must be called before copying.
     */
    public void beginWith(History.Begin first) {
        index = first.segment() - 1;
        gate = new FrameGate(first.firstSequence());
    }

    /** Ends the copy with the frame that has the event {@code sequence}, whatever the bounds. */
    public void endWith(long sequence) {
        lastSequence = sequence;
    }

    /**
     * Continues copying up to {@code bounds}.
     *
     * @throws DamagedLogException if a frame within them cannot be read
     */
    public void until(Bounds bounds, Progress progress) throws IOException {
        bounded = false;
        while (index < bounds.index() && !bounded) {
            if (file.isEmpty()) {
                open();
            }
            if (!copyBlock(bounds) && !bounded) {
                refuseUnlessFollowed(bounds.index());
                close();
                segment = 0;
            }
            progress.at(index);
        }
        close();
    }

    /** The index of the newest frame copied, 0 if there is none. */
    public long index() {
        return index;
    }

    /** The sequence of the newest event copied, 0 if there is none. */
    public long sequence() {
        return gate.nextSequence() - 1;
    }

    /** The term of the newest frame copied. */
    public int term() {
        return term;
    }

    /** The newest time in the copied frames. */
    public long timeNanos() {
        return timeNanos;
    }

    @Override
    public void close() throws IOException {
        if (file.isPresent()) {
            file.get().close();
            file = Optional.empty();
        }
    }

    private void open() throws IOException {
        if (segment == 0) {
            begin();
        } else {
            file = Optional.of(settings.open(disk, segment));
        }
    }

    private void begin() throws IOException {
        String path = settings.path(index + 1);
        if (!exists(index + 1)) {
            throw new DamagedLogException(path, 0, "the file is missing");
        }
        DiskReader opened = settings.open(disk, index + 1);
        file = Optional.of(opened);
        segment = index + 1;
        block.clear().limit(SegmentHeader.BYTES);
        opened.read(0, block);
        block.flip();
        if (!SegmentHeader.matches(block, settings.partition(), segment)) {
            throw new DamagedLogException(path, 0, SegmentHeader.complaint(block));
        }
        offset = SegmentHeader.BYTES;
    }

    /** Copies the next block of frames; false if there was none. */
    private boolean copyBlock(Bounds bounds) throws IOException {
        file.orElseThrow().read(offset, block.clear());
        block.flip();
        int used = 0;
        Optional<LogFrameHeader> next = expectedAt(used);
        while (next.isPresent() && bounds.admit(next.get()) && (index == 0 || sequence() < lastSequence)) {
            LogFrameHeader frame = next.get();
            gate.admits(frame);
            index = frame.index();
            term = frame.term();
            timeNanos = Math.max(timeNanos, frame.timeNanos());
            used += frame.length();
            next = expectedAt(used);
        }
        bounded = next.isPresent();
        if (used > 0) {
            if (offset == SegmentHeader.BYTES) {
                // A segment without a frame could be neither continued nor followed.
                target.append(settings.path(segment), ByteBuffer.wrap(settings.header(segment)));
            }
            target.append(settings.path(segment), block.duplicate().limit(used));
            offset += used;
        }
        return used > 0;
    }

    private Optional<LogFrameHeader> expectedAt(int at) {
        return LogFrameHeader.read(block, at).filter(frame -> frame.index() == index + 1 && frame.term() >= term);
    }

    private void refuseUnlessFollowed(long committed) throws IOException {
        boolean clean = block.remaining() < Integer.BYTES || block.getInt(0) == 0;
        if (!clean || segment == index + 1 || !exists(index + 1)) {
            throw new DamagedLogException(settings.path(segment), offset, LogEvidence.unreadable(index + 1, committed));
        }
    }

    private boolean exists(long firstIndex) throws IOException {
        return settings.segments(disk).contains(firstIndex);
    }
}

package io.windlass.kernel.log;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * Checks every byte of a sealed segment in small steps: the header, each frame, the zeros after
 * them. It can write the frames to a new file on its way, to archive the segment or to repair it;
 * every frame keeps its offset. Confined to one thread.
 */
public final class SegmentScan implements Closeable {
    private static final int STEP_BYTES = 128 << 10;

    /** More than any frame, so that a damaged length cannot take the heap. */
    static final int FRAME_BYTES_MAX = 16 << 20;

    private final ReadableDisk disk;
    private final LogSettings log;
    private final SealedSegment segment;
    private final MarkedSegment marks;
    private ByteBuffer block = ByteBuffer.allocate(0);
    private Optional<DiskReader> file = Optional.empty();
    private Optional<DiskDraft> copy = Optional.empty();
    private Optional<FrameGate> gate = Optional.empty();
    private long offset;
    private long next;
    private boolean isOver;
    private boolean keepsRest;

    /** A scan that only checks. */
    public SegmentScan(ReadableDisk disk, LogSettings log, SealedSegment segment) {
        this.disk = disk;
        this.log = log;
        this.segment = segment;
        this.marks = new MarkedSegment(segment.first());
        this.next = segment.first();
    }

    /** A scan whose last step puts the file of {@code to} in place; that may be {@code from}. */
    public static SegmentScan copying(Disk disk, LogSettings log, SealedSegment from, SealedSegment to)
            throws IOException {
        if (!disk.hasRoom(log.segmentBytes())) {
            throw new IOException("no space for a copy of " + from.path(log));
        }
        SegmentScan scan = new SegmentScan(disk, log, from);
        DiskDraft draft = disk.draft(to.path(log), log.segmentBytes());
        scan.copy = Optional.of(to.isArchived() ? new SegmentCompressor(draft, scan.marks) : draft);
        return scan;
    }

    /** Gives an archived copy a sparse index of its events. Called before the first step. */
    public void indexFrom(long firstSequence) {
        gate = Optional.of(new FrameGate(firstSequence));
    }

    /** Copies what follows the last entry as it is, for a segment that is not sealed. Called before the first step. */
    public void keepRest() {
        keepsRest = true;
    }

    /** The number of the segment's bytes that are checked. */
    public long offset() {
        return offset;
    }

    /** The index of the next entry. */
    public long nextIndex() {
        return next;
    }

    /**
     * Takes the next step; false after the last one.
     *
     * @throws DamagedLogException then {@link #skip} or {@link #patch} lets the scan go on
     */
    public boolean step() throws IOException {
        if (isOver) {
            if (copy.isPresent()) {
                copy.get().finish();
            }
            return false;
        }
        read((int) Math.min(STEP_BYTES, log.segmentBytes()));
        if (offset == 0) {
            require(SegmentHeader.matches(block, log.partition(), segment.first()), "the header is unreadable");
            skip();
        } else if (next <= segment.last()) {
            checkFrames();
        } else if (keepsRest) {
            isOver = block.limit() == 0;
            pass(block);
        } else {
            require(Zeros.isZero(block), "the space after the last entry is not empty");
            offset += block.limit();
            isOver = block.limit() == 0;
        }
        return true;
    }

    /** Passes over the header or the final zeros, whose content is known; false at a frame. */
    public boolean skip() throws IOException {
        if (offset == 0) {
            pass(ByteBuffer.wrap(SegmentHeader.encode(log.partition(), segment.first())));
            return true;
        }
        isOver = next > segment.last();
        return isOver;
    }

    /** Takes another replica's frames from {@link #nextIndex} on; false if none is sound. */
    public boolean patch(byte[] frames) throws IOException {
        return take(ByteBuffer.wrap(frames).order(ByteOrder.LITTLE_ENDIAN));
    }

    @Override
    public void close() throws IOException {
        if (copy.isPresent()) {
            copy.get().close();
        }
        if (file.isPresent()) {
            file.get().close();
        }
    }

    private void checkFrames() throws IOException {
        if (Zeros.isZero(block)) {
            // A patch would join two segments, which snapshots know apart.
            throw new DamagedLogException(log.path(next), 0, "entry " + next + " is missing");
        }
        int length = block.limit() < Integer.BYTES ? 0 : block.getInt(0);
        if (length > block.limit() && length <= FRAME_BYTES_MAX) {
            read(length);
        }
        require(take(block), "entry " + next + " is unreadable");
    }

    private boolean take(ByteBuffer frames) throws IOException {
        int used = 0;
        while (next <= segment.last()) {
            Optional<LogFrameHeader> frame = LogFrameHeader.read(frames, used);
            if (frame.isEmpty() || frame.get().index() != next) {
                break;
            }
            if (gate.isPresent()) {
                long sequence = gate.get().nextSequence();
                if (gate.get().admits(frame.get())) {
                    marks.add(sequence, offset + used);
                }
            }
            used += frame.get().length();
            next++;
        }
        pass(frames.slice(0, used));
        return used > 0;
    }

    private void pass(ByteBuffer sound) throws IOException {
        offset += sound.remaining();
        if (copy.isPresent()) {
            copy.get().append(sound);
        }
    }

    private void read(int bytes) throws IOException {
        if (file.isEmpty()) {
            file = Optional.of(
                    segment.isArchived()
                            ? ArchivedSegment.open(disk, segment.path(log), segment.first())
                            : log.open(disk, segment.first()));
        }
        if (block.capacity() < bytes) {
            block = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        }
        file.get().read(Math.min(offset, file.get().bytes()), block.clear().limit(bytes));
        block.flip();
    }

    private void require(boolean isSound, String otherwise) throws DamagedLogException {
        if (!isSound) {
            throw new DamagedLogException(segment.path(log), offset, otherwise);
        }
    }
}

package io.windlass.kernel.log;

import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.FileMapping;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads committed frames back, by sequence. Confined to one worker, because it waits for disk. */
public final class LogReader implements Closeable {
    private static final int BLOCK_BYTES = 1 << 16;
    private static final int SCANNED_SEGMENTS = 64;

    /**
     * Several segments stay open: history reads span segments, and opening and mapping one costs
     * more than a read.
     */
    private static final int OPEN_SEGMENTS = 8;

    private final ReadableDisk disk;
    private final LogSettings settings;
    private ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    /** The place of the block's first byte; the segment is negative if there is none. */
    private long blockSegment = -1;

    private long blockOffset;

    /**
     * Frames after this offset were uncommitted when the block was read, and may have been replaced
     * since.
     */
    private long blockCommittedTo;

    private int loadedAt;

    /** The mark after the frame that was found last. */
    private History.Mark following = new History.Mark(0, new FrameLocation(0, 0), false);

    /** The open files by segment, least recently used first. */
    private final Map<Long, DiskReader> open = new LinkedHashMap<>(16, 0.75f, true);

    /** Caches the frame read last, since retried ids mostly arrive in log order. */
    private Optional<Frame> last = Optional.empty();

    private FrameLocation lastPlace = new FrameLocation(0, 0);

    /** An LRU cache of the marks of scanned segments. */
    private final Map<Long, MarkedSegment> scanned = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, MarkedSegment> eldest) {
            return size() > SCANNED_SEGMENTS;
        }
    };

    /**
     * A frame that was read.
     *
     * @param header its header
     * @param payload its events
     */
    public record Frame(LogFrameHeader header, byte[] payload) {}

    /** A reader of one partition's log. */
    public LogReader(ReadableDisk disk, LogSettings settings) {
        this.disk = disk;
        this.settings = settings;
    }

    /** The settings of the log. */
    public LogSettings settings() {
        return settings;
    }

    /**
     * The valid frame that holds a committed sequence.
     *
     * @param index an index in which {@code sequence} is committed
     * @param from a mark at or before it in the same segment
     */
    public Frame read(History index, History.Mark from, long sequence) throws IOException {
        if (last.isPresent() && last.get().header.holds(sequence)) {
            return last.get();
        }
        LogFrameHeader header = find(index, from, sequence);
        last = Optional.of(new Frame(header, loadedPayload(header)));
        lastPlace = new FrameLocation(blockSegment, blockOffset + loadedAt);
        return last.get();
    }

    /** The mapping of a segment, if it has one. Any later read may close it. */
    public Optional<FileMapping> mapping(long segment) throws IOException {
        return file(segment).mapping();
    }

    /** A mark shortly before {@code sequence}, also if {@code from} is sparse. */
    public History.Mark markNear(History.Mark from, long sequence) throws IOException {
        return nearest(from.sparse() ? markBefore(from, sequence) : from, sequence);
    }

    /** Loads the valid frame that holds {@code sequence}. */
    private LogFrameHeader find(History index, History.Mark from, long sequence) throws IOException {
        History.Mark mark = markNear(from, sequence);
        FrameGate gate = new FrameGate(mark.firstSequence());
        long segment = mark.place().segment();
        long offset = mark.place().offset();
        long committedTo = index.committedTo(mark.place());
        LogFrameHeader header = load(segment, offset, committedTo);
        while (!gate.admits(header) || gate.nextSequence() <= sequence) {
            offset += header.length();
            header = load(segment, offset, committedTo);
        }
        following = new History.Mark(gate.nextSequence(), new FrameLocation(segment, offset + header.length()), false);
        return header;
    }

    /** The place of the frame that was read last. */
    public FrameLocation lastPlace() {
        return lastPlace;
    }

    /**
     * Reads part of a frame's payload without verifying it. The frame must have been verified
     * before.
     *
     * @param at the offset in the payload
     */
    public byte[] part(FrameLocation place, int at, int bytes) throws IOException {
        ByteBuffer part = ByteBuffer.allocate(bytes);
        file(place.segment()).read(place.offset() + LogFrameHeader.BYTES + at, part);
        return part.array();
    }

    /** The header of the frame at {@code place}. */
    public LogFrameHeader header(FrameLocation place) throws IOException {
        return load(place.segment(), place.offset(), 0);
    }

    /** The payload of the frame at a place. */
    public byte[] payload(FrameLocation place) throws IOException {
        return loadedPayload(load(place.segment(), place.offset(), 0));
    }

    /** Forgets the file of a segment, which was repaired or archived. */
    public void reopen(long segment) throws IOException {
        scanned.remove(segment);
        blockSegment = -1;
        if (open.containsKey(segment)) {
            open.remove(segment).close();
        }
    }

    /**
     * Closes the segments before {@code segment}; a deleted file's space is freed only when it is
     * closed.
     */
    public void forgetBefore(long segment) throws IOException {
        blockSegment = -1;
        scanned.keySet().removeIf(number -> number < segment);
        for (long number : List.copyOf(open.keySet())) {
            if (number < segment) {
                open.remove(number).close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        while (!open.isEmpty()) {
            closeEldest();
        }
    }

    private void closeEldest() throws IOException {
        Iterator<DiskReader> eldest = open.values().iterator();
        DiskReader file = eldest.next();
        eldest.remove();
        blockSegment = -1;
        file.close();
    }

    /** Starts after the frame found last if that lies between {@code mark} and {@code sequence}. */
    private History.Mark nearest(History.Mark mark, long sequence) {
        boolean isBetween = following.place().segment() == mark.place().segment()
                && mark.firstSequence() < following.firstSequence()
                && following.firstSequence() <= sequence;
        return isBetween ? following : mark;
    }

    /** Finds a mark, scanning the segment on first access and caching the result. */
    private History.Mark markBefore(History.Mark begin, long sequence) throws IOException {
        long segment = begin.place().segment();
        MarkedSegment marks = scanned.get(segment);
        if (marks == null) {
            marks = scan(begin);
            scanned.put(segment, marks);
        }
        return marks.before(sequence);
    }

    private MarkedSegment scan(History.Mark begin) throws IOException {
        FrameLocation place = begin.place();
        if (file(place.segment()) instanceof ArchivedSegment archived
                && archived.marks().isPresent()) {
            return archived.marks().get();
        }
        FrameGate gate = new FrameGate(begin.firstSequence());
        MarkedSegment marks = new MarkedSegment(place.segment());
        // Always mark the start, so that a damaged first frame is reported by the read.
        marks.add(begin.firstSequence(), place.offset());
        ByteBuffer all = ByteBuffer.allocateDirect(frameBytesMax()).order(ByteOrder.LITTLE_ENDIAN);
        long offset = place.offset();
        int used = 1;
        while (used > 0) {
            file(place.segment()).read(offset, all.clear());
            all.flip();
            used = 0;
            Optional<LogFrameHeader> next = LogFrameHeader.read(all, 0);
            while (next.isPresent()) {
                long sequence = gate.nextSequence();
                if (gate.admits(next.get())) {
                    marks.add(sequence, offset + used);
                }
                used += next.get().length();
                next = LogFrameHeader.read(all, used);
            }
            offset += used;
        }
        return marks;
    }

    /** The log may have been written with larger segments, and so with frames of the full size. */
    private int frameBytesMax() {
        return Math.max(1 << 21, settings.frameBytesMax());
    }

    private byte[] loadedPayload(LogFrameHeader header) {
        byte[] payload = new byte[header.length() - LogFrameHeader.BYTES];
        block.position(loadedAt + LogFrameHeader.BYTES).get(payload);
        return payload;
    }

    /**
     * Loads a frame into the block and sets {@link #loadedAt} to its offset there.
     *
     * @param committedTo the last frame of the segment that cannot be replaced any more
     */
    private LogFrameHeader load(long segment, long offset, long committedTo) throws IOException {
        long at = offset - blockOffset;
        if (segment == blockSegment && offset <= blockCommittedTo && at >= 0 && at < block.limit()) {
            Optional<LogFrameHeader> there = LogFrameHeader.read(block, (int) at);
            if (there.isPresent()) {
                loadedAt = (int) at;
                return there.get();
            }
        }
        loadedAt = 0;
        boolean hot = 0 < committedTo && committedTo < Long.MAX_VALUE;
        fill(segment, offset, 0, BLOCK_BYTES, hot);
        int length = block.limit() < Integer.BYTES ? 0 : block.getInt(0);
        if (length > BLOCK_BYTES && length <= frameBytesMax()) {
            fill(segment, offset, block.limit(), length, hot);
        }
        blockCommittedTo = committedTo;
        Optional<LogFrameHeader> header = LogFrameHeader.read(block, 0);
        if (header.isEmpty()) {
            throw new DamagedLogException(settings.path(segment), offset, "a committed entry is unreadable");
        }
        return header.get();
    }

    /** Fills the block with {@code bytes} from {@code offset}, of which it has the first {@code present}. */
    private void fill(long segment, long offset, int present, int bytes, boolean hot) throws IOException {
        DiskReader file = file(segment);
        blockSegment = -1;
        if (offset > file.bytes()) {
            throw new DamagedLogException(settings.path(segment), offset, "the file ends before a committed entry");
        }
        if (bytes > block.capacity()) {
            block = ByteBuffer.allocateDirect(bytes)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .put(0, block, 0, present);
        }
        block.limit(bytes).position(present);
        if (hot) {
            file.readMapped(offset + present, block);
        } else {
            file.read(offset + present, block);
        }
        block.flip();
        blockSegment = segment;
        blockOffset = offset;
    }

    private DiskReader file(long segment) throws IOException {
        DiskReader known = open.get(segment);
        if (known != null) {
            return known;
        }
        if (open.size() >= OPEN_SEGMENTS) {
            closeEldest();
        }
        DiskReader opened = settings.open(disk, segment);
        open.put(segment, opened);
        return opened;
    }
}

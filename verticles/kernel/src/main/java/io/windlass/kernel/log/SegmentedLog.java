package io.windlass.kernel.log;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.FrameLocation;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The appending side of a log: stages frames, writes them with one write, makes them durable with
 * one sync, rolls to the next segment when one is full.
 *
 * <p>Used by the Raft thread only. An {@link IOException} is final.
 */
public final class SegmentedLog implements Closeable {
    private final Disk disk;
    private final LogSettings settings;
    private final RaftJournal journal;
    private final TreeMap<Long, FrameLocation> recent = new TreeMap<>();
    private ByteBuffer staged;
    private DiskFile file;
    private String path;
    private long segment;
    private long offset;
    private long written;
    private boolean isClosed;

    /** Opens the log for appending at the {@code end} that recovery found. */
    public SegmentedLog(Disk disk, LogSettings settings, LogEnd end) throws IOException {
        this(disk, settings, end, new RaftJournal(disk, () -> 0, RaftJournal.Settings.OFF));
    }

    /** The same for a log that shares {@code journal} with others. */
    public SegmentedLog(Disk disk, LogSettings settings, LogEnd end, RaftJournal journal) throws IOException {
        journal.requireSound();
        this.disk = disk;
        this.journal = journal;
        this.settings = settings;
        this.staged = ByteBuffer.allocateDirect(settings.frameBytesMax());
        if (end.segment() == 0) {
            begin(end.index() + 1, 0);
        } else {
            segment = end.segment();
            offset = end.offset();
            path = settings.path(segment);
            file = disk.open(path);
            stageHeader();
        }
        journal.join(settings.directory());
    }

    /** Writes the end of the log again if a sync has failed, which may leave bytes in the page cache alone. */
    public void rewriteUnsynced() throws IOException {
        int length = (int) Math.min(offset, (long) settings.unsyncedBytesMax() + settings.frameBytesMax());
        if (journal.hasSyncFailed() && length > 0) {
            ByteBuffer end = ByteBuffer.allocate(length);
            file.read(offset - length, end);
            file.writeCached(offset - length, end.flip());
            file.sync();
        }
    }

    /** Makes sure that no replay of the journal writes to this log. */
    public void checkpoint() throws IOException {
        journal.release(file);
    }

    /** Stages a frame at the end of the log; it is durable after the next {@link #flush}. */
    public FrameLocation append(LogFrameHeader header, byte[] payload) throws IOException {
        Invariant.hold(header.length() <= settings.frameBytesMax(), "a frame is larger than the limit");
        if (staged.position() + header.length() > settings.unsyncedBytesMax()) {
            flush();
        }
        if (offset + staged.position() + header.length() > file.bytes()) {
            roll(header.index());
        }
        reserve(header.length());
        FrameLocation place = new FrameLocation(segment, offset + staged.position());
        header.write(staged, payload);
        recent.put(header.index(), place);
        written += header.length();
        return place;
    }

    /** Writes what is staged and makes it durable. */
    public void flush() throws IOException {
        if (staged.position() > 0) {
            int length = staged.position();
            settings.writes().write(file, offset, staged.flip());
            staged.clear();
            offset += length;
            journal.sync(file);
        }
    }

    /** Like {@link #flush}, but a small write is durable only with the next commit of the journal. */
    void writeAhead() throws IOException {
        int length = staged.position();
        if (length == 0 || isClosed) {
            return;
        }
        if (journal.add(file, new JournalBatch.Write(path, offset, staged.slice(0, length)))) {
            settings.writes().cached().write(file, offset, staged.flip());
            staged.clear();
            offset += length;
        } else {
            flush();
        }
    }

    /** Bytes appended since the start. */
    public long written() {
        return written;
    }

    /**
     * Whether {@code bytes} more can be written without running out of space. May block to
     * preallocate them.
     */
    public boolean hasRoom(int bytes) throws IOException {
        // An idle log has to close too, before a failed journal can recover.
        journal.requireSound();
        long end = offset + staged.position() + bytes;
        if (end <= file.bytes()) {
            return prepare(end);
        }
        return prepare(file.bytes()) && disk.hasRoom(settings.segmentBytes());
    }

    private boolean prepare(long end) throws IOException {
        return file.prepare(end) || (disk.reclaim() && file.prepare(end));
    }

    /** The bytes that can be appended without any free space, leaving one spare to other logs. */
    public long preparedBytes() {
        long spares = Math.max(0, disk.spares(settings.segmentBytes()) - 1);
        return file.preparedBytes() - offset - staged.position() + spares * settings.segmentBytes();
    }

    /** Removes the frames from {@code index} on, which must still be tracked. */
    public void truncateFrom(long index) throws IOException {
        flush();
        journal.release(file);
        FrameLocation from = recent.get(index);
        Invariant.hold(from != null, "an entry below the tracked ones was to be removed");
        TreeSet<Long> later = new TreeSet<>(Set.of(segment));
        recent.tailMap(index, true).values().forEach(place -> later.add(place.segment()));
        // Truncate from the end, so that a crash leaves a prefix of the log.
        long end = offset;
        for (long emptied : later.tailSet(from.segment(), false).descendingSet()) {
            moveTo(emptied);
            Zeros.writeBackwards(file, 0, end, settings.unsyncedBytesMax());
            end = file.bytes();
        }
        moveTo(from.segment());
        end = Math.min(end, file.bytes());
        recent.tailMap(index, true).clear();
        offset = from.offset();
        Zeros.writeBackwards(file, offset, end, settings.unsyncedBytesMax());
    }

    /** The location of a frame that was appended or passed to {@link #track}. */
    public FrameLocation place(long index) {
        return recent.get(index);
    }

    /** Registers a recovered frame for {@link #place} and {@link #truncateFrom}. */
    public void track(long index, FrameLocation place) {
        recent.put(index, place);
    }

    /** Forgets the places of frames up to and including this index. */
    public void forgetUntil(long index) {
        recent.headMap(index, true).clear();
    }

    /** Drops what is staged, and leaves the segments complete without the journal. */
    @Override
    public void close() throws IOException {
        isClosed = true;

        try (DiskFile last = file) {
            journal.leave(last);
        }
    }

    private void roll(long firstIndex) throws IOException {
        flush();
        journal.release(file);
        long bytes = file.bytes();
        file.close();
        begin(firstIndex, bytes);
    }

    private void begin(long firstIndex, long previousBytes) throws IOException {
        segment = firstIndex;
        offset = 0;
        path = settings.path(firstIndex);
        boolean exists = disk.list(settings.directory()).contains(SegmentHeader.name(firstIndex));
        file = exists ? disk.open(path) : create(previousBytes);
        stageHeader();
    }

    /** A spare of the full size takes no further space, so a growing log uses one when the disk has none. */
    private DiskFile create(long previousBytes) throws IOException {
        long bytes = settings.segmentBytesAfter(previousBytes);
        return bytes < settings.segmentBytes() && disk.hasRoom(bytes)
                ? disk.createWithoutSpares(path, bytes)
                : disk.create(path, settings.segmentBytes());
    }

    private void stageHeader() {
        if (offset == 0) {
            staged.put(SegmentHeader.encode(settings.partition(), segment));
        }
    }

    private void moveTo(long other) throws IOException {
        if (other != segment) {
            file.close();
            segment = other;
            path = settings.path(other);
            file = disk.open(path);
        }
    }

    private void reserve(int bytes) {
        if (staged.remaining() >= bytes) {
            return;
        }
        int capacity = Math.max(staged.capacity() * 2, staged.position() + bytes);
        staged = ByteBuffer.allocateDirect(capacity).put(staged.flip());
    }
}

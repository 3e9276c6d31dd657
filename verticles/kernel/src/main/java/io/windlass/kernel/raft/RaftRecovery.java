package io.windlass.kernel.raft;

import io.windlass.kernel.log.FrameGate;
import io.windlass.kernel.log.LogEnd;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.log.LogRecovery;
import io.windlass.kernel.log.LogStart;
import io.windlass.kernel.log.SegmentedLog;
import io.windlass.kernel.ports.Consensus.Listener;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.kernel.raft.messages.FrameOperation;
import io.windlass.kernel.raft.messages.Tail;
import io.windlass.kernel.raft.replica.LogPosition;
import io.windlass.kernel.raft.replica.OpenFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * Reads the log at start: delivers the frames known to be committed, keeps those above as entries
 * for the library.
 */
final class RaftRecovery implements Closeable {
    private final Library library;
    private final OpenFiles files;
    private final LogRecovery log;
    private final Notices notices;
    private final LogPosition start;
    private final StartPoint known;
    private final FrameGate gate;
    private final ArrayDeque<Frame> undecided = new ArrayDeque<>();
    private final Tail tail;
    private long deliveredIndex;

    private record Frame(LogFrameHeader header, byte[] payload, FrameLocation place) {}

    /**
     * @param known what the partition has already; at or below the newest commit index
     * @param start the snapshot position the library will start from
     */
    RaftRecovery(
            Library library, OpenFiles files, long commitIndex, StartPoint known, LogPosition start, Notices notices)
            throws IOException {
        Disk disk = library.world().disk();
        this.library = library;
        this.files = files;
        this.log = new LogRecovery(disk.waiting(), library.settings().log(), commitIndex, from(known, start));
        this.known = known;
        this.gate = new FrameGate(known.sequence() + 1);
        this.deliveredIndex = known.index();
        this.start = start;
        this.tail = new Tail(files.add(new LogReader(disk, library.settings().log())));
        this.notices = notices;
    }

    /**
     * Finds the place from which the log has to be read, so that the library and the partition get
     * all of it.
     */
    private static LogStart from(StartPoint known, LogPosition start) {
        FrameLocation place = known.place();
        if (known.index() == 0) {
            return LogStart.BEGINNING;
        }
        if (known.index() <= start.index()) {
            return new LogStart(place.segment(), place.offset(), known.index(), known.segments());
        }
        long segment = 1;
        for (long begin : known.segments()) {
            segment = begin <= start.index() + 1 ? begin : segment;
        }
        return new LogStart(segment, 0, segment, known.segments());
    }

    /** Reads a block and gathers notices; false at the end of the log. */
    boolean step() throws IOException {
        boolean more = log.step(this::take);
        long index = deliveredIndex;
        long known = log.commitIndex();
        notices.add(listener -> listener.recovering(index, known));
        return more;
    }

    /** Opens the log for writing, once {@link #step} has returned false. */
    SegmentedLog finish() throws IOException {
        LogEnd end = log.end();
        if (log.hasCut()) {
            notices.add(Listener::logCut);
        }
        close();
        SegmentedLog opened = files.add(new SegmentedLog(
                library.world().disk(),
                library.settings().log(),
                end,
                library.rounds().journal()));
        opened.rewriteUnsynced();
        tail.recovered(end.index());
        tail.places(opened::track);
        return opened;
    }

    /** The entries after the snapshot position. */
    Tail tail() {
        return tail;
    }

    /** Entries up to this index have been delivered. */
    long deliveredIndex() {
        return deliveredIndex;
    }

    @Override
    public void close() throws IOException {
        log.close();
    }

    private void take(LogFrameHeader header, ByteBuffer payload, FrameLocation place) {
        if (header.index() > start.index()) {
            tail.add(restored(header, payload, place));
        }
        if (header.index() <= known.index()) {
            return;
        }
        byte[] bytes = bytes(payload);
        undecided.add(new Frame(header, bytes, place));
        while (!undecided.isEmpty() && undecided.peek().header().index() <= log.commitIndex()) {
            deliver(undecided.remove());
        }
    }

    /** A change of members is needed by the library itself, so it keeps its bytes. */
    private static FrameOperation restored(LogFrameHeader header, ByteBuffer payload, FrameLocation place) {
        if (header.kind() != LogFrameHeader.Kind.MEMBERS) {
            return FrameOperation.restored(header, place);
        }
        FrameOperation operation = FrameOperation.whole(header, bytes(payload));
        operation.stored(header, place);
        return operation;
    }

    private static byte[] bytes(ByteBuffer payload) {
        byte[] bytes = new byte[payload.remaining()];
        payload.duplicate().get(bytes);
        return bytes;
    }

    private void deliver(Frame frame) {
        LogFrameHeader header = frame.header();
        deliveredIndex = header.index();
        if (gate.admits(header)) {
            Proposal events = new Proposal(header.firstSequence(), header.timeNanos(), header.count(), frame.payload());
            notices.add(listener -> listener.committed(header.term(), events, frame.place()), header.length());
        }
    }
}

package io.windlass.kernel.partition.events;

import io.windlass.base.wire.Source;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.History;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.query.BorrowedEvent;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Moment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.zip.CRC32C;

/**
 * Random access to committed events. The first access to a frame reads and verifies all of it;
 * later accesses read only a few hundred bytes around the event.
 *
 * <p>Confined to one worker, because it waits for the disk.
 */
public final class EventReader {
    /** The number of events between two indexed offsets (marks) in a frame. */
    private static final int SPACING = 16;

    /** The memory for marks: enough for 50 million events in frames of 1,000. */
    private static final long KNOWN_BYTES_MAX = 36L << 20;

    private static final int FRAME_OVERHEAD_BYTES = 220;

    private final LogReader log;
    private final EventCodec codec;

    /** Frames that were read, by their first sequence. */
    private final NavigableMap<Long, Known> known = new TreeMap<>();

    private final RecentFrames recent;
    private final MappedEvents mapped;
    private long knownBytes;
    private Piece newest = new Piece(0, 0, new byte[0]);

    /**
     * A frame that is known to be undamaged.
     *
     * @param marks the payload offset of each group of events, followed by the end offset
     * @param sums the checksum of each group, since data can become corrupt after the first read
     */
    private record Known(LogFrameHeader header, FrameLocation place, int[] marks, int[] sums) {
        boolean holds(long sequence) {
            return sequence < header.firstSequence() + header.count();
        }
    }

    /** The bytes of a group of events that starts at sequence {@code first}. */
    private record Piece(long first, int count, byte[] bytes) {
        boolean holds(long sequence) {
            return first <= sequence && sequence < first + count;
        }
    }

    /**
     * An event that was read.
     *
     * @param timeNanos the time of its frame
     */
    public record Dated(EventCodec.Found<?> event, long sequence, long timeNanos) {
        public Moment moment(int partition) {
            return new Moment(partition, sequence, timeNanos);
        }
    }

    /**
     * Events of one frame.
     *
     * @param next the sequence after the last one that was read or skipped
     */
    public record Row(List<Dated> events, long next) {}

    /** A client has named a position that a restore has skipped. */
    static final class GapException extends IOException {
        private static final long serialVersionUID = 1L;

        GapException(Position lost) {
            super("there is no event at " + lost + ": a restore has lost it");
        }
    }

    /** Creates a reader with exclusive use of {@code log} and {@code codec}. */
    EventReader(LogReader log, EventCodec codec, long cachedBytes) {
        this.log = log;
        this.codec = codec;
        this.recent = new RecentFrames(codec, cachedBytes);
        this.mapped = new MappedEvents(log, codec);
    }

    /** Takes newly committed frames, whose events then need no disk. */
    void remember(List<Consensus.Proposal> frames) {
        frames.forEach(recent::add);
    }

    /** Reads the event at the committed {@code sequence}, located through {@code index}. */
    Dated read(History index, long sequence) throws IOException {
        Optional<RecentFrames.Frame> young = recent.holding(sequence);
        if (young.isPresent()) {
            return young.get().readOn(sequence, 1, type -> false).events().get(0);
        }
        Known frame = frame(index, sequence);
        refuseBefore(frame.header.firstSequence(), sequence);
        if (!newest.holds(sequence)) {
            newest = piece(frame, sequence);
        }
        Source source = new Source(newest.bytes);
        codec.skip(source, sequence - newest.first);
        return new Dated(codec.readShown(source), sequence, frame.header.timeNanos());
    }

    /** See {@link LoggedEvents#borrow}. */
    Optional<BorrowedEvent> borrow(History index, long sequence) throws IOException {
        if (recent.holding(sequence).isPresent()) {
            // These frames never change, and their total size is bounded.
            return Optional.of(
                    new BorrowedEvent.InHeap(read(index, sequence).event().event(), true));
        }
        return mapped.borrow(index, sequence);
    }

    /** The time of the event with a committed sequence. */
    long timeNanos(History index, long sequence) throws IOException {
        LogFrameHeader header = frame(index, sequence).header;
        // The end of a gap is the newest position until the next event.
        refuseBefore(header.firstSequence() - 1, sequence);
        return header.timeNanos();
    }

    /** See {@link LoggedEvents#floor}. All sequences of a gap lead to the frame at its end. */
    long floor(History index, long sequence) throws IOException {
        long end = sequence < index.first() ? 0 : frame(index, sequence).header.firstSequence();
        if (end <= sequence) {
            return sequence;
        }
        long before = index.first() - 1;
        for (long within = sequence; within - before > 1; ) {
            long middle = before + (within - before) / 2;
            if (frame(index, middle).header.firstSequence() == end) {
                within = middle;
            } else {
                before = middle;
            }
        }
        return floor(index, before);
    }

    private void refuseBefore(long first, long sequence) throws GapException {
        if (sequence < first) {
            throw new GapException(new Position(log.settings().partition(), sequence));
        }
    }

    /**
     * Reads the events from the committed {@code sequence} to the end of its frame, loading the
     * whole frame.
     *
     * @param max the maximum number of events
     * @param isSkipped selects by type number the events to skip
     */
    Row readOn(History index, long sequence, int max, IntPredicate isSkipped) throws IOException {
        Optional<RecentFrames.Frame> young = recent.holding(sequence);
        if (young.isPresent()) {
            return young.get().readOn(sequence, max, isSkipped);
        }
        History.Mark mark = index.before(sequence);
        LogReader.Frame frame = log.read(index, mark, sequence);
        LogFrameHeader header = frame.header();
        long end = header.firstSequence() + header.count();
        if (frame.payload().length == 0) {
            // A gap, or a frame of a kept file that stands for dropped events.
            return new Row(List.of(), end);
        }
        Source source = Source.sharing(frame.payload());
        codec.skip(source, sequence - header.firstSequence());
        List<Dated> events = new ArrayList<>();
        long next = sequence;
        for (; next < end && events.size() < max; next++) {
            if (isSkipped.test(codec.nextType(source))) {
                codec.skip(source, 1);
            } else {
                events.add(new Dated(codec.readShown(source), next, header.timeNanos()));
            }
        }
        return new Row(events, next);
    }

    /** See {@link EventLookup#readFrames}. */
    List<Consensus.Proposal> frames(History index, long sequence, long last, int bytesWanted) throws IOException {
        List<Consensus.Proposal> frames = new ArrayList<>();
        for (long next = sequence, bytes = 0; next <= last && bytes < bytesWanted; ) {
            LogReader.Frame frame = log.read(index, index.before(next), next);
            LogFrameHeader header = frame.header();
            if (frame.payload().length == 0) {
                break;
            }
            frames.add(new Consensus.Proposal(
                    header.firstSequence(), header.timeNanos(), header.count(), frame.payload()));
            next = header.firstSequence() + header.count();
            bytes += frame.payload().length;
        }
        return frames;
    }

    /**
     * The sequence of the last event at or before {@code timeNanos}; 0 if there is none. Uses
     * binary search, since frame times increase.
     *
     * @param last the newest event to be considered
     */
    long until(History index, long last, long timeNanos) throws IOException {
        List<History.Begin> segments = index.begins();
        if (last == 0 || segments.isEmpty() || startNanos(index, segments.get(0)) > timeNanos) {
            return 0;
        }
        int low = 0;
        int high = segments.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (startNanos(index, segments.get(middle)) <= timeNanos) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        long end = low + 1 < segments.size() ? segments.get(low + 1).firstSequence() - 1 : last;
        return until(index, segments.get(low).firstSequence(), end, timeNanos);
    }

    /**
     * Searches between the sequences {@code from}, which is at or before {@code timeNanos}, and
     * {@code to}.
     */
    private long until(History index, long from, long to, long timeNanos) throws IOException {
        long low = from;
        long high = to;
        while (low < high) {
            long sequence = low + (high - low + 1) / 2;
            LogFrameHeader middle = frame(index, sequence).header;
            if (middle.timeNanos() <= timeNanos) {
                low = Math.min(high, middle.firstSequence() + middle.count() - 1);
            } else {
                high = Math.min(sequence, middle.firstSequence()) - 1;
            }
        }
        return low;
    }

    private long startNanos(History index, History.Begin segment) throws IOException {
        return log.read(index, History.start(segment), segment.firstSequence())
                .header()
                .timeNanos();
    }

    private Known frame(History index, long sequence) throws IOException {
        Map.Entry<Long, Known> before = known.floorEntry(sequence);
        if (before != null && before.getValue().holds(sequence)) {
            return before.getValue();
        }
        History.Mark mark = index.before(sequence);
        LogReader.Frame frame = log.read(index, mark, sequence);
        if (knownBytes >= KNOWN_BYTES_MAX) {
            knownBytes = 0;
            known.clear();
        }
        LogFrameHeader header = frame.header();
        int[] marks = marks(frame.payload(), header.count());
        Known found = new Known(header, log.lastPlace(), marks, sums(frame.payload(), marks));
        knownBytes += FRAME_OVERHEAD_BYTES + 2L * Integer.BYTES * marks.length;
        known.put(header.firstSequence(), found);
        return found;
    }

    private int[] marks(byte[] payload, int count) {
        int groups = (count + SPACING - 1) / SPACING;
        int[] marks = new int[groups + 1];
        Source source = new Source(payload);
        for (int i = 1; i <= groups; i++) {
            codec.skip(source, Math.min(SPACING, count - (i - 1) * SPACING));
            marks[i] = source.position();
        }
        return marks;
    }

    private static int[] sums(byte[] payload, int[] marks) {
        int[] sums = new int[marks.length - 1];
        for (int i = 0; i < sums.length; i++) {
            sums[i] = sum(payload, marks[i], marks[i + 1] - marks[i]);
        }
        return sums;
    }

    private static int sum(byte[] bytes, int from, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, from, length);
        return (int) sum.getValue();
    }

    private Piece piece(Known frame, long sequence) throws IOException {
        long first = frame.header.firstSequence();
        int group = (int) (sequence - first) / SPACING;
        int at = frame.marks[group];
        byte[] bytes = log.part(frame.place, at, frame.marks[group + 1] - at);
        if (sum(bytes, 0, bytes.length) != frame.sums[group]) {
            throw new DamagedLogException(
                    log.settings().path(frame.place.segment()),
                    frame.place.offset(),
                    "a committed entry is unreadable");
        }
        int count = Math.min(SPACING, frame.header.count() - group * SPACING);
        return new Piece(first + (long) group * SPACING, count, bytes);
    }
}

package io.windlass.kernel.partition.events;

import io.windlass.base.wire.Source;
import io.windlass.kernel.log.FrameGate;
import io.windlass.kernel.log.History;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.ports.FileMapping;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.query.BorrowedEvent;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Event;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * Finds events in the mappings of segments. Of other frames and events it reads only the heads.
 *
 * <p>No checksum covers those heads alone, so they have to agree: each frame continues the sequence, and the lengths of
 * a frame's events add up to its own. Whatever disagrees or fails is left to {@link LogReader}, which names the damage.
 * Confined to the history loop.
 */
final class MappedEvents {
    /** Fits the processor's first cache. */
    private static final int STAGE_BYTES = 16 << 10;

    private static final int KNOWN_BYTES_MAX = 2 << 20;
    private static final int FRAME_BYTES = 200;

    private final LogReader log;
    private final EventCodec codec;

    /** A checksum is computed over copies in this buffer, see {@link FileMapping#read}. */
    private final ByteBuffer stage = ByteBuffer.allocateDirect(STAGE_BYTES);

    /** Frames by their first sequence. Each consumer would otherwise walk the heads of all others' events. */
    private final NavigableMap<Long, Frame> known = new TreeMap<>();

    /** The checksums of the events of those frames that were verified. */
    private final Map<Long, int[]> sums = new HashMap<>();

    private int knownBytes;

    /** A frame at {@code at} of its file, with the offset there of each event and of the end of the last. */
    private record Frame(FileMapping mapping, LogFrameHeader header, int at, int[] offsets) {
        ByteBuffer event(ByteBuffer file, int index) {
            return file.slice(offsets[index], offsets[index + 1] - offsets[index]);
        }
    }

    MappedEvents(LogReader log, EventCodec codec) {
        this.log = log;
        this.codec = codec;
    }

    /** See {@link LoggedEvents#borrow}. */
    Optional<BorrowedEvent> borrow(History index, long sequence) throws IOException {
        Optional<Frame> before = Optional.ofNullable(known.floorEntry(sequence))
                .map(Map.Entry::getValue)
                .filter(frame -> !frame.mapping.isClosed());
        Optional<Frame> found = before.filter(frame -> frame.header.holds(sequence));
        if (found.isEmpty()) {
            History.Mark mark = log.markNear(index.before(sequence), sequence);
            found = log.mapping(mark.place().segment())
                    .flatMap(mapping -> attempt(mapping, file -> find(mapping, file, mark, before, sequence)));
            found.ifPresent(this::remember);
        }
        return found.map(frame -> new Loan(frame, (int) (sequence - frame.header.firstSequence())));
    }

    private void remember(Frame frame) {
        if (knownBytes > KNOWN_BYTES_MAX) {
            known.clear();
            sums.clear();
            knownBytes = 0;
        }
        known.put(frame.header.firstSequence(), frame);
        knownBytes += FRAME_BYTES + 2 * Integer.BYTES * frame.offsets.length;
    }

    /** Unverified bytes can make a decoder throw anything. */
    private <T> Optional<T> attempt(FileMapping mapping, Function<ByteBuffer, Optional<T>> reader) {
        try {
            return mapping.read(reader);
        } catch (IOException | RuntimeException damaged) {
            known.clear();
            return Optional.empty();
        }
    }

    private Optional<Frame> find(
            FileMapping mapping, ByteBuffer file, History.Mark mark, Optional<Frame> before, long sequence) {
        Optional<Frame> nearer = before.filter(frame ->
                frame.mapping.equals(mapping) && frame.at > mark.place().offset());
        int at = nearer.isPresent() ? nearer.get().at : (int) mark.place().offset();
        FrameGate gate = new FrameGate(nearer.isPresent() ? nearer.get().header.firstSequence() : mark.firstSequence());
        LogFrameHeader header = LogFrameHeader.peek(file, at).orElseThrow();
        while (!gate.admits(header) || gate.nextSequence() <= sequence) {
            at += header.length();
            header = LogFrameHeader.peek(file, at).orElseThrow();
        }
        // A gap, and a frame that stands for dropped events, have no payload.
        if (!header.holds(sequence) || header.count() > header.length() - LogFrameHeader.BYTES) {
            return Optional.empty();
        }
        int start = at + LogFrameHeader.BYTES;
        Source payload = new Source(file.slice(start, header.length() - LogFrameHeader.BYTES));
        int[] offsets = new int[header.count() + 1];
        offsets[0] = start;
        for (int i = 1; i < offsets.length; i++) {
            codec.skip(payload, 1);
            offsets[i] = start + payload.position();
        }
        return LogFrameHeader.lengthFor(payload.position()) == header.length()
                ? Optional.of(new Frame(mapping, header, at, offsets))
                : Optional.empty();
    }

    /** Verifies an event: by its whole frame the first time, and then by its own bytes. */
    private boolean isSound(ByteBuffer file, Frame frame, int index) {
        int[] verified = sums.get(frame.header.firstSequence());
        if (verified != null) {
            return verified[index] == checksum(frame.event(file, index));
        }
        int[] found = new int[frame.header.count()];
        Arrays.setAll(found, event -> checksum(frame.event(file, event)));
        if (!LogFrameHeader.isSound(file.slice(frame.at, frame.header.length()), this::checksum)) {
            return false;
        }

        sums.put(frame.header.firstSequence(), found);

        return true;
    }

    private int checksum(ByteBuffer mapped) {
        CRC32C sum = new CRC32C();
        for (int at = 0; at < mapped.capacity(); at += STAGE_BYTES) {
            int count = Math.min(STAGE_BYTES, mapped.capacity() - at);
            sum.update(stage.clear().put(0, mapped, at, count).limit(count));
        }
        return (int) sum.getValue();
    }

    /** An event that is decoded and verified once, however many of its parts are read. */
    private final class Loan implements BorrowedEvent {
        private final Frame frame;
        private final int index;
        private Optional<Event<?>> event = Optional.empty();
        private boolean isVerified;

        Loan(Frame frame, int index) {
            this.frame = frame;
            this.index = index;
        }

        @Override
        public <T> Optional<T> read(Check check, Function<Event<?>, T> reader) {
            return attempt(frame.mapping, file -> {
                if (event.isEmpty()) {
                    event = Optional.of(codec.readShown(Source.sharing(frame.event(file, index)))
                            .event());
                }
                return event.filter(one -> check.passes(one, MappedEvents.this::checksum) || verify(file))
                        .map(reader);
            });
        }

        private boolean verify(ByteBuffer file) {
            isVerified = isVerified || isSound(file, frame, index);
            return isVerified;
        }

        @Override
        public boolean tryHold(MappingLease lease) {
            return lease.tryHold(frame.mapping);
        }
    }
}

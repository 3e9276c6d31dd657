package io.windlass.kernel.log;

import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A log of a few frames on a simulated disk, with helpers to damage and recover it. */
final class SmallLog {
    static final int SEGMENT_BYTES = 4_096;
    static final int FRAME_BYTES_MAX = 1_024;
    static final int UNSYNCED_BYTES_MAX = 2_048;
    static final LogSettings SETTINGS = new LogSettings("log", 7, SEGMENT_BYTES, FRAME_BYTES_MAX, UNSYNCED_BYTES_MAX);
    private static final long FIRST_NANOS = 1_900_000_000_000_000_000L;

    final SimulatedDisk disk;

    SmallLog() {
        this(new SimulatedDisk(() -> 0));
    }

    SmallLog(SimulatedDisk disk) {
        this.disk = disk;
    }

    /** The findings of a recovery. */
    record Found(List<LogFrameHeader> frames, List<FrameLocation> places, LogEnd end) {
        List<Long> indexes() {
            return frames.stream().map(LogFrameHeader::index).toList();
        }
    }

    /** The header of frame {@code index}, for which all earlier frames are committed. */
    static LogFrameHeader frame(long index, int payloadBytes) {
        return frame(index, payloadBytes, index - 1);
    }

    static LogFrameHeader frame(long index, int payloadBytes, long commitIndex) {
        return new LogFrameHeader(
                LogFrameHeader.lengthFor(payloadBytes),
                LogFrameHeader.Kind.EVENTS,
                1,
                1,
                2,
                index,
                index * 2 - 1,
                FIRST_NANOS + index,
                commitIndex);
    }

    static byte[] payload(long index, int bytes) {
        byte[] payload = new byte[bytes];
        Arrays.fill(payload, (byte) index);
        return payload;
    }

    /** Appends frames and makes each durable. */
    SmallLog append(long from, long to, int payloadBytes) throws IOException {
        LogEnd end =
                disk.list("log").isEmpty() ? new LogEnd(0, 0, 0, 0) : recover(0).end();
        try (SegmentedLog log = new SegmentedLog(disk, SETTINGS, end)) {
            for (long index = from; index <= to; index++) {
                log.append(frame(index, payloadBytes), payload(index, payloadBytes));
                log.flush();
            }
        }
        return this;
    }

    /** Like {@link #append}, for callers that cannot throw an {@code IOException}. */
    void appendUnchecked(long from, long to) {
        try {
            append(from, to, 300);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Found recover(long commitHint) throws IOException {
        List<LogFrameHeader> frames = new ArrayList<>();
        List<FrameLocation> places = new ArrayList<>();
        try (LogRecovery recovery = new LogRecovery(disk, SETTINGS, commitHint, LogStart.BEGINNING)) {
            boolean more = true;
            while (more) {
                more = recovery.step((header, payload, place) -> {
                    frames.add(header);
                    places.add(place);
                });
            }
            return new Found(frames, places, recovery.end());
        }
    }

    byte[] segment(long firstIndex) throws IOException {
        try (DiskReader file = disk.reader(SETTINGS.path(firstIndex))) {
            byte[] content = new byte[SEGMENT_BYTES];
            file.read(0, ByteBuffer.wrap(content));
            return content;
        }
    }

    /** Overwrites bytes of a segment directly on the disk. */
    void overwrite(long firstIndex, long offset, byte... bytes) throws IOException {
        try (DiskFile file = disk.open(SETTINGS.path(firstIndex))) {
            file.write(offset, ByteBuffer.wrap(bytes));
            file.sync();
        }
    }
}

package io.windlass.kernel.log;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.List;

/**
 * The end of a recovered log, where appending continues.
 *
 * @param segment the segment to append to; 0 if there is none yet
 * @param offset the first free byte in it
 * @param index the index of the last frame, 0 if there is none
 * @param commitIndex the newest commit index known
 */
public record LogEnd(long segment, long offset, long index, long commitIndex) {
    /** The index of the last whole frame of a log that nobody writes. Its commit hint may be older. */
    public static long lastIndex(Disk disk, LogSettings log) throws IOException {
        long[] last = {0};
        try (LogRecovery recovery = recovery(disk, log)) {
            recovery.readAll((header, payload, place) -> last[0] = header.index());
        }
        return last[0];
    }

    /** The segment of the commit hint. No earlier one changes any more. */
    public static long openSegment(ReadableDisk disk, LogSettings log) throws IOException {
        long hint = CommitHint.look(disk, log.directory());
        long segment = log.firstSegment(disk);
        for (long first : log.plainSegments(disk)) {
            segment = first <= hint && !log.isBlank(disk, first) ? first : segment;
        }
        return segment;
    }

    /**
     * Rolls a log that nobody writes to a small blank segment, if all its entries are committed and its end is sound.
     *
     * @param committed the place of a committed frame near the end
     * @return the oldest segment that can still change
     */
    public static long roll(Disk disk, LogSettings log, FrameLocation committed) throws IOException {
        LogEnd end;
        try {
            end = after(disk, log, committed);
        } catch (DamagedLogException damaged) {
            // The next start reports it.
            return openSegment(disk, log);
        }
        if (end.commitIndex < end.index || !isPreallocated(disk, log.path(end.segment))) {
            return openSegment(disk, log);
        }
        long next = end.index + 1;
        if (!log.plainSegments(disk).contains(next)) {
            disk.createWithoutSpares(log.path(next), log.segmentBytesAfter(0)).close();
        }
        return next;
    }

    /** A file is sealed only once it has its final size and name. */
    private static boolean isPreallocated(Disk disk, String path) throws IOException {
        try (DiskFile file = disk.open(path)) {
            return file.preparedBytes() == file.bytes();
        }
    }

    private static LogEnd after(Disk disk, LogSettings log, FrameLocation committed) throws IOException {
        LogStart start;
        try (LogReader reader = new LogReader(disk, log)) {
            start = new LogStart(
                    committed.segment(),
                    committed.offset(),
                    reader.header(committed).index(),
                    List.of());
        }
        long known = Math.max(start.index(), CommitHint.look(disk, log.directory()));
        try (LogRecovery recovery = new LogRecovery(disk, log, known, start)) {
            recovery.readAll((header, payload, place) -> {});
            return recovery.end();
        }
    }

    /** A recovery that begins with the segment of the commit hint. */
    static LogRecovery recovery(Disk disk, LogSettings log) throws IOException {
        long segment = openSegment(disk, log);
        LogStart start = new LogStart(segment, 0, segment, List.of());
        return new LogRecovery(disk, log, CommitHint.look(disk, log.directory()), start);
    }
}

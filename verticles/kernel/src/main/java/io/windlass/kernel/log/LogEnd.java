package io.windlass.kernel.log;

import io.windlass.kernel.ports.Disk;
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

    /** A recovery that begins with the segment of the commit hint. */
    static LogRecovery recovery(Disk disk, LogSettings log) throws IOException {
        long hint = CommitHint.look(disk, log.directory());
        long segment = log.firstSegment(disk);
        for (long first : log.plainSegments(disk)) {
            segment = first <= hint && !log.isBlank(disk, first) ? first : segment;
        }
        return new LogRecovery(disk, log, hint, new LogStart(segment, 0, segment, List.of()));
    }
}

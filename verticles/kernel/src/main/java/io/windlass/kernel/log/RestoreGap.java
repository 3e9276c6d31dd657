package io.windlass.kernel.log;

import io.windlass.kernel.ports.Disk;
import java.io.IOException;
import java.time.Instant;

/**
 * Lets a restored log go on beyond the numbers that its lost writes had. A backup cannot know these, so the clock
 * bounds them: it runs faster than a log counts on average, also between two restores of one backup.
 */
public final class RestoreGap {
    private static final long ORIGIN_NANOS =
            Instant.parse("2026-01-01T00:00:00Z").getEpochSecond() * 1_000_000_000L;

    private static final int MICROS_PER_SEQUENCE = 5;

    /** Rows keep sequences in 48 bits. The clock reaches this one in 2048. */
    private static final long SEQUENCE_MAX = 1L << 47;

    /** Bits 32 to 49 of a handle. */
    public static final long HANDLE_TAG = ((1L << 18) - 1) << Integer.SIZE;

    private RestoreGap() {}

    /**
     * The {@link #HANDLE_TAG} of what is opened after a restore, which may get the number of something lost. It is
     * never 0, the tag of what was opened before the first restore.
     */
    public static long handleTag(int incarnation) {
        return (incarnation % (HANDLE_TAG >>> Integer.SIZE) + 1) << Integer.SIZE;
    }

    /** A number that grows by a million each second, and that JSON keeps exact. */
    public static long micros(long nowNanos) {
        return (nowNanos - ORIGIN_NANOS) / 1_000;
    }

    /** The sequence with which a log goes on that is restored at this time. */
    public static long sequence(long nowNanos) {
        return Math.min(SEQUENCE_MAX, micros(nowNanos) / MICROS_PER_SEQUENCE);
    }

    /** Appends a gap to a log that nobody writes, unless it is empty. Its next leader commits it. */
    public static void append(Disk disk, LogSettings log, long nowNanos) throws IOException {
        int[] lastTerm = {0};
        long[] timeNanos = {nowNanos};
        LogEnd end;
        try (LogRecovery recovery = LogEnd.recovery(disk, log)) {
            recovery.readAll((header, payload, place) -> {
                lastTerm[0] = header.term();
                timeNanos[0] = Math.max(timeNanos[0], header.timeNanos() + 1);
            });
            end = recovery.end();
        }
        if (end.index() == 0) {
            return;
        }
        int term = lastTerm[0];
        long sequence = sequence(timeNanos[0]);
        try (SegmentedLog appended = new SegmentedLog(disk, log, end)) {
            appended.append(
                    new LogFrameHeader(
                            LogFrameHeader.BYTES,
                            LogFrameHeader.Kind.GAP,
                            term,
                            term,
                            0,
                            end.index() + 1,
                            sequence,
                            timeNanos[0],
                            end.commitIndex()),
                    new byte[0]);
            appended.flush();
        }
    }
}

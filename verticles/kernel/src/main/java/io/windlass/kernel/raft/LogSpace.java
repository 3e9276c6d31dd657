package io.windlass.kernel.raft;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SegmentedLog;
import io.windlass.kernel.ports.DiskPressure;
import java.io.IOException;

/** Tells the partition how much room its log has, and spaces the Raft snapshots. Used on the Raft loop. */
final class LogSpace {
    /** More frames than a partition proposes before it learns that the disk is full. */
    private static final int RESERVED_FRAMES = 3;

    private static final long LOOK_NANOS = 250_000_000L;

    /** The bytes written between two snapshot positions, which a restart reads again. */
    private static final long SNAPSHOT_BYTES = 64L << 20;

    /** Smaller segments get a position each, down to this size: a log ends before a position. */
    private static final long SNAPSHOT_BYTES_MIN = 1L << 20;

    private final Library library;
    private final LogSettings settings;
    private final SegmentedLog log;
    private final Notices notices;
    private long snapshotAt;
    private boolean roomy = true;
    private DiskPressure pressure = DiskPressure.NONE;
    private boolean looksAgain;

    LogSpace(Library library, SegmentedLog log, Notices notices) {
        this.library = library;
        this.settings = library.settings().log();
        this.log = log;
        this.notices = notices;
    }

    /** Reserves disk space for frames in flight, and takes a Raft snapshot when one is due. */
    void look(RaftMember member) throws IOException {
        boolean enough = log.hasRoom(RESERVED_FRAMES * settings.frameBytesMax());
        if (enough != roomy) {
            roomy = enough;
            notices.add(listener -> listener.room(enough));
        }
        DiskPressure now = pressure();
        library.disk().space(enough, now);
        if (now != pressure) {
            pressure = now;
            notices.add(listener -> listener.pressure(now));
        }
        if ((!enough || now != DiskPressure.NONE) && !looksAgain) {
            looksAgain = true;
            library.tasks().after(LOOK_NANOS, () -> looksAgain = false);
        }
        long interval = Math.max(SNAPSHOT_BYTES_MIN, settings.segmentBytes());
        if (log.written() - snapshotAt >= Math.min(SNAPSHOT_BYTES, interval)) {
            snapshotAt = log.written();
            member.mark();
        }
    }

    /**
     * Preallocated space is the log's own, so the wallet uses it however full the disk is. One
     * frame of it stays for commands that free room.
     */
    private DiskPressure pressure() throws IOException {
        DiskPressure ofDisk = library.world().disk().pressure();
        long needed = (RESERVED_FRAMES + 1L) * settings.frameBytesMax();
        return ofDisk == DiskPressure.CRITICAL && log.preparedBytes() > needed ? DiskPressure.HIGH : ofDisk;
    }
}

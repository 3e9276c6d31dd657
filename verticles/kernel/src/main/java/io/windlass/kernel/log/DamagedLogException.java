package io.windlass.kernel.log;

import io.windlass.kernel.scrub.CorruptFileException;
import java.util.Optional;

/** A committed part of a log cannot be read: the replica does not start, nothing is changed. */
public final class DamagedLogException extends CorruptFileException {
    private static final long serialVersionUID = 1L;

    private final String file;
    private final String damage;

    /** Names the file and the offset of the damage, and what to do. */
    public DamagedLogException(String file, long offset, String what) {
        this(
                file,
                what + " in file " + file + " at offset " + offset,
                "Restore this file from a backup, unless other nodes rebuild the replica.");
    }

    private DamagedLogException(String file, String damage, String advice) {
        super("damaged log: " + damage + ". " + advice);
        this.file = file;
        this.damage = damage;
    }

    /** Damage that has kept a journal from being replayed. No backup and no other node has a copy of a journal. */
    static DamagedLogException ofJournal(String marker, String damage) {
        return new DamagedLogException(
                marker,
                damage,
                "A single node needs a restore from a backup, unless only its process has ended, and not the machine"
                        + " or the disk: then the log is complete, so delete " + marker + ".");
    }

    /** An archive on a disk of its own has kept a history that the log has gone back from. */
    static DamagedLogException ofArchive(LogSettings log, long segment) {
        return new DamagedLogException(
                log.archiveDirectory(),
                "the archive is ahead of the log, from " + log.archivePath(segment) + " on",
                "If the data disk has gone back to a snapshot, move this file and the later ones elsewhere.");
    }

    String file() {
        return file;
    }

    @Override
    public String damage() {
        return damage;
    }

    /** The damaged segment; empty for other files. */
    public Optional<Long> segment() {
        return SegmentHeader.segmentOf(file.substring(file.lastIndexOf('/') + 1));
    }
}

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
        this(file, offset, what, "Restore this file from a backup or from another replica, then start again.");
    }

    private DamagedLogException(String file, long offset, String what, String advice) {
        super("damaged log: " + what + " in file " + file + " at offset " + offset
                + ". Committed events are affected, so nothing was changed. " + advice);
        this.file = file;
        this.damage = what + " in file " + file + " at offset " + offset;
    }

    /** Damage that keeps a journal from being replayed. No backup and no other node has a copy of a journal. */
    static DamagedLogException ofJournal(String file, long offset, String what) {
        return new DamagedLogException(
                file,
                offset,
                what,
                "In a cluster, empty the data directory of this node and start again: it copies the data from the"
                        + " others. A single node needs a restore from a backup, unless only its process"
                        + " has ended, and not the machine or the disk: then the logs are complete, so delete"
                        + " journal and partitions/*.needs-journal.");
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

package io.windlass.kernel.raft.replica;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Optional;

/** Reads and changes a replica's group identity through its files. */
public final class ReplicaGroup {
    private ReplicaGroup() {}

    /**
     * The id of the group. It is the same on all members, and changes when a copy founds the group
     * again. Empty as long as the replica belongs to none.
     */
    public static Optional<String> id(ReadableDisk disk, String directory) throws IOException {
        return ReplicaRecord.load(disk, directory)
                .filter(ReplicaRecord::isFounded)
                .map(record -> id(record.founders()));
    }

    /** The oldest entry that a replica reads from its log when it starts; 0 for the first. */
    public static long oldestEntry(ReadableDisk disk, String directory) throws IOException {
        return ReplicaRecord.load(disk, directory)
                .map(record -> record.older().index())
                .orElse(0L);
    }

    /** Whether the replica is the copy of another one and has not run since it was made. */
    public static boolean isNewCopy(ReadableDisk disk, String directory) throws IOException {
        try {
            Optional<ReplicaRecord> record = ReplicaRecord.load(disk, directory)
                    .filter(own -> own.founders().all().contains(own.member()));
            return record.isPresent() && record.get().founders().index() == CommitHint.look(disk, directory);
        } catch (DamagedLogException reportedByTheReplica) {
            return false;
        }
    }

    /**
     * Gives an unused copy a new member id and a group of its own, so that neither the old group
     * nor another copy mistakes it for a member.
     *
     * @param node the node that the copy will run on
     */
    public static void foundAgain(Disk disk, Entropy entropy, String directory, String node) throws IOException {
        Optional<ReplicaRecord> copied = ReplicaRecord.load(disk, directory);
        if (copied.isPresent()) {
            copied.get().as(ReplicaFormat.newId(node, entropy)).save(disk, directory);
        }
    }

    private static String id(GroupMembers founders) {
        Sink sink = new Sink(256);
        founders.write(sink);
        return HexFormat.of().toHexDigits(Hashes.hash64(sink.array(), 0, sink.length()));
    }
}

package io.windlass.kernel.raft.replica;

import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.JournalReplay;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.Optional;

/** Loads a replica's identity, or creates one if its directory is empty. */
public final class ReplicaFormat {
    private ReplicaFormat() {}

    public static ReplicaRecord load(PartitionPorts world, RaftSettings settings) throws IOException {
        String directory = settings.log().directory();
        Optional<ReplicaRecord> saved = saved(world.disk(), directory);
        if (saved.isPresent()) {
            return saved.get();
        }
        ReplicaRecord fresh = ReplicaRecord.of(newId(settings.node(), world.entropy()));
        fresh.save(world.disk(), directory);
        return fresh;
    }

    /** The id of a new member on a node. */
    static String newId(String node, Entropy entropy) {
        return node + "/" + Long.toUnsignedString(entropy.next(), Character.MAX_RADIX);
    }

    /** Reads the replica's record; empty for a directory that holds none yet. */
    static Optional<ReplicaRecord> saved(ReadableDisk disk, String directory) throws IOException {
        JournalReplay.requireComplete(disk, directory);
        // The record is created before any other file, so files without it mean damage. It is read
        // last because a node may be creating it concurrently.
        boolean hasFiles = !disk.list(directory).isEmpty();
        Optional<ReplicaRecord> saved = ReplicaRecord.load(disk, directory);
        if (hasFiles && saved.isEmpty()) {
            throw new DamagedLogException(
                    ReplicaRecord.path(directory), 0, "the replica's record is missing beside its files");
        }
        return saved;
    }
}

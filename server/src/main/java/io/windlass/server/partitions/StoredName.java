package io.windlass.server.partitions;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.raft.replica.Member;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.PartitionFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The name under which a data directory was written.
 *
 * @param nodes the names in its replicas: none without data, and several if a single node was renamed
 * @param isFoundedAlone whether its groups began with one member
 */
public record StoredName(List<String> nodes, boolean isFoundedAlone) {
    private static final Logger LOG = LoggerFactory.getLogger(StoredName.class);

    /** Reads the records of all replicas. */
    public static StoredName of(ReadableDisk disk) throws IOException {
        List<ReplicaRecord> records = new ArrayList<>();
        for (int partition : GroupCounts.partitions(disk)) {
            load(disk, PartitionFiles.log(partition)).ifPresent(records::add);
        }
        boolean isAlone = !records.isEmpty()
                && records.stream().allMatch(one -> one.founders().all().size() == 1);
        load(disk, PartitionFiles.placement()).ifPresent(records::add);
        return new StoredName(
                records.stream()
                        .map(one -> Member.node(one.member()))
                        .distinct()
                        .toList(),
                isAlone);
    }

    private static Optional<ReplicaRecord> load(ReadableDisk disk, LogSettings log) {
        try {
            return ReplicaRecord.load(disk, log.directory());
        } catch (IOException leftToTheReplica) {
            return Optional.empty();
        }
    }

    /** Throws unless the data can run as {@code node}. A single node can under any name, since nobody calls it. */
    public void check(String node, boolean hasPeers) throws IOException {
        if (nodes.stream().allMatch(node::equals)) {
            return;
        }
        String fault =
                "node.id is " + node + ", but data.dir has the data of node " + String.join(" and ", nodes) + ": "
                        + (nodes.size() == 1 ? "call it " + nodes.get(0) + " in node.id and peers.nodes, or " : "")
                        + "restore a backup, which takes any name";
        if (hasPeers || !isFoundedAlone) {
            throw new IOException(fault);
        }
        LOG.warn("{}", fault);
    }
}

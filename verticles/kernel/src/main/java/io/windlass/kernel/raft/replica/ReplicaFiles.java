package io.windlass.kernel.raft.replica;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.Disk;
import java.io.IOException;

/**
 * The files of a replica as a whole. A marker beside them makes their deletion one step: a replica
 * never starts from a part of its files.
 *
 * @param disk the node's data directory
 * @param log the replica's log
 */
public record ReplicaFiles(Disk disk, LogSettings log) {
    /** Whether the node has the replica. Finishes a deletion that a crash has interrupted. */
    public boolean exist() throws IOException {
        if (disk.read(marker()).isPresent()) {
            delete();
        }
        return !disk.list(log.directory()).isEmpty();
    }

    /** Deletes a replica that has stopped, and that its group can do without. */
    public void delete() throws IOException {
        if (disk.read(marker()).isEmpty()) {
            disk.replace(marker(), new byte[] {1});
        }
        disk.deleteTree(log.archiveDirectory());
        disk.deleteTree(log.directory());
        disk.delete(marker());
    }

    private String marker() {
        return log.directory() + ".removed";
    }
}

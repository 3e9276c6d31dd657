package io.windlass.kernel.raft.transfer;

import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import io.windlass.kernel.snapshot.SnapshotListing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The directory {@code incoming} beside a log, where a {@link StateTransfer} gathers the files that
 * replace the replica's own. A crash at any step leaves the old replica or leads to the new one.
 *
 * <pre>
 *   files arrive -> its record is written -> the replica stops
 *   next start:     old files go -> "cleared" is written -> files move up -> the record moves up
 * </pre>
 *
 * @param disk the node's data directory
 * @param own the log that is replaced
 */
public record IncomingState(Disk disk, LogSettings own) {
    /** Puts a complete copy in place, or removes an incomplete one. The first step of a start. */
    public void install() throws IOException {
        String record = ReplicaRecord.path(log().directory());
        String ownRecord = ReplicaRecord.path(own.directory());
        String cleared = path("/cleared");
        if (disk.read(record).isPresent()) {
            if (disk.read(cleared).isEmpty()) {
                removeFrom(own, Set.of(ownRecord));
                disk.replace(cleared, new byte[] {1});
            }
            for (String path : files(log(), Set.of(record, cleared))) {
                disk.move(
                        path, own.directory() + path.substring(log().directory().length()));
            }
            disk.move(record, ownRecord);
        }
        keepOnly(Set.of());
    }

    /** The log of the copy. */
    LogSettings log() {
        return own.in(own.directory() + "/incoming");
    }

    /** The path of a file that an offer names. */
    String path(String name) {
        return log().directory() + name;
    }

    void keepOnly(Set<String> paths) throws IOException {
        removeFrom(log(), paths);
    }

    /** Makes the copy the replica's data. The replica must stop before it sends anything else. */
    void commit(StateOffer offer, ReplicaRecord record) throws IOException {
        disk.replace(CommitHint.path(log().directory()), CommitHint.file(offer.index()));
        record.adopting(offer.record(), offer.term()).save(disk, log().directory());
    }

    private void removeFrom(LogSettings log, Set<String> except) throws IOException {
        for (String path : files(log, except)) {
            disk.delete(path);
        }
    }

    private List<String> files(LogSettings log, Set<String> except) throws IOException {
        List<String> directories = new ArrayList<>(SnapshotListing.directories(log));
        directories.add(log.directory());
        List<String> paths = new ArrayList<>();
        for (String directory : directories) {
            disk.list(directory).forEach(name -> paths.add(directory + "/" + name));
        }
        paths.removeAll(except);
        return paths;
    }
}

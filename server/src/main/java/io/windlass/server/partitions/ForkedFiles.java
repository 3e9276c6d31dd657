package io.windlass.server.partitions;

import io.windlass.edge.disk.Directories;
import io.windlass.edge.disk.FileDisk;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.JournalReplay;
import io.windlass.kernel.log.LogEnd;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.raft.replica.ReplicaFiles;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.replica.ReplicaThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives the files of a group's stopped replicas to their children. The line in {@link GroupCounts#FILE} is the one step
 * that counts: a crash before it leaves the parents, and one after it the children. Blocks.
 */
record ForkedFiles(FileDisk disk, GroupCounts counts) {
    /** The name of a segment has a further suffix until the file has its full size. */
    private static final Pattern SEGMENT = Pattern.compile("([0-9]{20})[.]log(.*)");

    /**
     * Returns the children that have a replica here.
     *
     * @param lastCommitted by child, the place of its parent's last committed frame
     */
    List<Integer> fork(
            PartitionGroup parents, PartitionGroup children, IntFunction<Optional<FrameLocation>> lastCommitted)
            throws IOException {
        synchronized (counts) {
            replayJournals(parents);
            List<Integer> held = new ArrayList<>();
            Map<Integer, Long> openSegments = new HashMap<>();
            for (int child : children.numbers()) {
                files(child).delete();
                int parent = Lineage.in(parents.generation(), child);
                if (files(parent).exist()) {
                    if (!openSegments.containsKey(parent)) {
                        openSegments.put(parent, openSegment(parent, lastCommitted.apply(child)));
                    }
                    share(parent, child, openSegments.get(parent));
                    held.add(child);
                }
            }
            counts.split(children);
            return held;
        }
    }

    /** Deletes what is left of the ancestors of a group. */
    void deleteAncestors(PartitionGroup group) throws IOException {
        for (int generation = 0; generation < group.generation() && !group.isAdding(); generation++) {
            for (int ancestor : group.in(generation).numbers()) {
                if (files(ancestor).exist()) {
                    delete(ancestor);
                }
            }
        }
    }

    /** Deletes a replica that has stopped, but never during a fork. */
    void delete(int partition) throws IOException {
        synchronized (counts) {
            files(partition).delete();
        }
    }

    /** Only a replica that has failed leaves a journal. */
    private void replayJournals(PartitionGroup group) throws IOException {
        for (String name : disk.list(JournalReplay.DIRECTORY)) {
            List<String> logs = ReplicaThreads.logs(name, group.numbers());
            if (!logs.isEmpty()) {
                JournalReplay.salvage(disk, JournalReplay.DIRECTORY + "/" + name, logs);
            }
        }
    }

    /** A roll leaves little to copy. */
    private long openSegment(int parent, Optional<FrameLocation> last) throws IOException {
        LogSettings log = PartitionFiles.log(parent);
        return last.isPresent() ? LogEnd.roll(disk, log, last.get()) : LogEnd.openSegment(disk, log);
    }

    /** The last child takes the parent's own copy of the files that change in place. */
    private void share(int parent, int child, long open) throws IOException {
        LogSettings from = PartitionFiles.log(parent);
        LogSettings to = PartitionFiles.log(child);
        boolean isLast = Lineage.in(Lineage.generation(parent), child + 1) != parent;
        Directories.share(
                disk.root().resolve(from.directory()),
                disk.root().resolve(to.directory()),
                name -> !isLast && changesInPlace(name, open));
        // Keeps Offload from exchanging a file for its record meanwhile.
        synchronized (disk) {
            // Each child writes the final files of its own rows, so that a later erasure leaves no stale copy.
            for (String name : disk.list(to.directory() + "/final")) {
                disk.delete(to.directory() + "/final/" + name);
            }
            Directories.share(
                    disk.root().resolve(from.archiveDirectory()),
                    disk.root().resolve(to.archiveDirectory()),
                    name -> false);
        }
    }

    /** Any other file is replaced as a whole. A log changes from the segment {@code open} on. */
    private static boolean changesInPlace(String name, long open) {
        Matcher segment = SEGMENT.matcher(name);
        return segment.matches()
                ? !segment.group(2).isEmpty() || Long.parseLong(segment.group(1)) >= open
                : CommitHint.path("").endsWith("/" + name);
    }

    private ReplicaFiles files(int partition) {
        return new ReplicaFiles(disk, PartitionFiles.log(partition));
    }
}

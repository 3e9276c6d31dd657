package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.files.ReplicaKinds;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.LogChecks;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.partition.events.EventLookup;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.kernel.scrub.FileKind.Repair;
import io.windlass.kernel.scrub.Scrub;
import io.windlass.kernel.snapshot.SnapshotChecks;
import java.io.IOException;
import java.util.List;

/**
 * Carries out the repairs of a replica's scrub.
 *
 * @param rewrite writes a file again from the committed rows, on the partition's loop
 */
record ReplicaRepairs(
        PartitionPorts world,
        LogSettings log,
        Consensus consensus,
        EventLookup lookup,
        Rewrite rewrite,
        PartitionObserver observer)
        implements Scrub.Owner {

    @Override
    public List<String> paths() throws IOException {
        return ReplicaKinds.paths(world.disk(), log).stream()
                .filter(path -> !world.disk().isStored(path))
                .toList();
    }

    @Override
    public void repair(FileKind kind, String path, String damage, Runnable then) throws IOException {
        if (kind.repair() == Repair.FETCH_ENTRIES && !isActive(path)) {
            world.partitionLoop()
                    .execute(() -> consensus.repair(LogChecks.segmentOf(path).orElseThrow(), isDone -> then.run()));
            return;
        }
        switch (kind.repair()) {
            case DELETE -> {
                world.disk().unlink(SnapshotChecks.manifestOf(path));
                world.disk().unlink(path);
            }
            case REWRITE -> world.partitionLoop().execute(() -> rewrite.accept(kind, path));
            default -> world.partitionLoop().execute(() -> observer.damaged(new CorruptFileException(damage)));
        }
        then.run();
    }

    @Override
    public void repaired(String path) {
        LogChecks.segmentOf(path).ifPresent(lookup::reopen);
    }

    /** The segment that takes the appends cannot be replaced. */
    private boolean isActive(String path) throws IOException {
        long first = LogChecks.segmentOf(path).orElseThrow();
        return path.equals(log.path(first))
                && SealedSegment.list(world.disk(), log, CommitHint.look(world.disk(), log.directory())).stream()
                        .noneMatch(one -> one.first() == first);
    }

    @FunctionalInterface
    interface Rewrite {
        void accept(FileKind kind, String path);
    }
}

package io.windlass.kernel.backup;

import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.LogCopy;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.raft.ReplicaCopy;
import io.windlass.kernel.snapshot.Loaded;
import io.windlass.kernel.snapshot.SnapshotCopy;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The copy of one partition, in the steps that the package page lists. */
final class PartitionCopy implements Closeable {
    private final ReadableDisk disk;
    private final LogSettings settings;
    private final CopyTarget target;
    private final BackupProgress progress;
    private final LogCopy log;
    private Optional<Loaded> snapshot = Optional.empty();
    private Optional<ReplicaCopy> replica = Optional.empty();
    private long committed;

    PartitionCopy(DirectoryCopy whole, LogSettings settings, ByteBuffer block) {
        this.disk = whole.disk();
        this.settings = settings;
        this.target = whole.target();
        this.progress = whole.progress();
        this.log = new LogCopy(disk, settings, target, block);
    }

    /** Step 1: copies the snapshot, and reads the replica record and the commit hint. */
    void begin() throws IOException {
        snapshot = new SnapshotCopy(disk, settings, target).copy();
        if (snapshot.isPresent() && settings.firstSegment(disk) > 1) {
            log.beginWith(snapshot.get().segments().get(0));
        }
        replica = ReplicaCopy.of(disk, settings.directory());
        committed =
                Math.max(
                        hint(),
                        Math.max(
                                snapshot.map(loaded -> loaded.from().index()).orElse(0L),
                                replica.map(ReplicaCopy::index).orElse(0L)));
    }

    /** Step 2: copies the frames that were committed at step 1. */
    void copyCommitted() throws IOException {
        copy(committed, Long.MAX_VALUE);
    }

    /** Step 3: copies the frames stamped up to {@code timeNanos}. */
    void copyUntil(long timeNanos) throws IOException {
        copy(Math.max(committed, hint()), timeNanos);
    }

    /** Step 4: writes the replica record and the commit hint. */
    CopiedPartition finish() throws IOException {
        if (replica.isPresent()) {
            replica.get().write(target, settings.directory(), log.index());
            target.append(
                    CommitHint.path(settings.directory()),
                    ByteBuffer.wrap(CommitHint.file(log.index())));
        }
        return new CopiedPartition(
                settings.partition(),
                log.index(),
                log.sequence(),
                snapshot.map(loaded -> loaded.from().sequence()));
    }

    /** The time of the newest copied frame. */
    long timeNanos() {
        return log.timeNanos();
    }

    @Override
    public void close() throws IOException {
        log.close();
    }

    private void copy(long index, long timeNanos) throws IOException {
        if (replica.isEmpty()) {
            return;
        }
        long next = log.index() + 1;
        try {
            log.until(
                    new LogCopy.Bounds(index, replica.get().term(), timeNanos),
                    at -> progress.at(settings.partition(), at, index));
        } catch (IOException e) {
            throw settings.firstSegment(disk) > next ? outrun() : e;
        }
    }

    private IOException outrun() {
        return new IOException(
                "partition "
                        + settings.partition()
                        + " deleted old events while they were copied: try again");
    }

    private long hint() throws IOException {
        return CommitHint.look(disk, settings.directory());
    }
}

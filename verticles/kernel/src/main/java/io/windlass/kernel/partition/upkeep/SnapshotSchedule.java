package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.transfer.IncomingState;
import io.windlass.kernel.snapshot.Loaded;
import io.windlass.kernel.snapshot.SnapshotWriter;
import io.windlass.kernel.snapshot.Snapshots;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Tables;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Schedules the loading and writing of a partition's snapshots. The cut is taken on the partition's
 * loop; disk I/O runs on the reader's.
 *
 * <p>A larger state is saved less often: only after the log has grown by half the size of the last
 * snapshot. Snapshots of a slowly growing state thus write at most about twice as much as the log,
 * and a restart reads about half as much log as snapshot. From 64 MiB on, the log must grow by
 * twice the snapshot's size, because back-to-back snapshots would reduce throughput under full
 * load.
 */
final class SnapshotSchedule {
    private static final long LARGE_BYTES = 64L << 20;

    /**
     * Small frames would take hours to reach the limit of events, and replay slowly. So a snapshot
     * is also due after this fraction of that limit in frames: 10,000 by default.
     */
    private static final long EVENTS_PER_FRAME = 200;

    private static final long FRAMES_MIN = 10_000;

    /** Single requests at their full rate make that many frames in seconds, so a younger snapshot allows more. */
    private static final long YOUNG_NANOS = 60_000_000_000L;

    private static final long YOUNG_FACTOR = 10;

    /** The pause after a failure before retention asks for a snapshot again. */
    private static final long RETRY_NANOS = 200_000_000;

    private static final long SHRUNK_RETRY_NANOS = 5_000_000_000L;

    private final PartitionPorts world;
    private final Limits.State limits;
    private final Snapshots snapshots;
    private final ReplayPeak peak;
    private final PartitionObserver observer;
    private long bytes;
    private long events;
    private long frames;
    private long madeNanos;
    private long newestBytes;
    private volatile int waiting;
    private boolean busy;

    /** The newest event in the newest snapshot, and the segment that has it. */
    private long newestSequence;

    private long newestSegment;
    private long retriesAtNanos = Long.MIN_VALUE;

    /** Supplies the content of a snapshot. */
    interface Source {
        /** The rows as they are now. */
        Snapshots.Subject subject();
    }

    SnapshotSchedule(
            PartitionPorts world,
            Limits.State limits,
            Snapshots snapshots,
            ReplayPeak peak,
            PartitionObserver observer) {
        this.peak = peak;
        this.world = world;
        this.limits = limits;
        this.snapshots = snapshots;
        this.observer = observer;
        this.madeNanos = world.clock().monotonicNanos() - YOUNG_NANOS;
    }

    /**
     * Fills empty tables from a parent's rows or else the newest valid snapshot; they are not to be touched meanwhile.
     */
    void restore(
            IncomingState incoming,
            Optional<Snapshots.Subject> parent,
            Tables tables,
            Runnable afterPart,
            Consumer<Optional<Loaded>> then,
            Consumer<Throwable> onError) {
        world.readerLoop().execute(() -> {
            try {
                incoming.install();
                Optional<Loaded> inherited =
                        parent.isEmpty() ? Optional.empty() : snapshots.inherit(parent.get(), tables, this::warn);
                if (inherited.isPresent()) {
                    world.partitionLoop().execute(() -> then.accept(inherited));
                } else {
                    restoreThere(tables, afterPart, then);
                }
            } catch (IOException | RuntimeException e) {
                world.partitionLoop().execute(() -> onError.accept(e));
            }
        });
    }

    /** Counts the bytes, events and frames committed since the last snapshot. */
    void committed(Consensus.Proposal frame) {
        bytes += frame.bytes().length;
        events += frame.count();
        frames++;
    }

    /** Makes a snapshot if it is time and none is being made, without the rows that files are about to hold. */
    void makeIfDue(Source source, Archivist archivist) {
        long age = world.clock().monotonicNanos() - madeNanos;
        boolean isTime = bytes >= limits.snapshotBytes()
                || events >= limits.snapshotEvents()
                || frames >= framesMax(limits.snapshotEvents(), age);
        if (!isTime || bytes < growth(newestBytes)) {
            return;
        }
        make(source, DiskPressure.NONE, archivist::sealBefore);
    }

    /** Whether a segment, which has the newest event, should get its first snapshot now. */
    boolean isDueIn(long segment) {
        return segment > newestSegment && bytes >= growth(newestBytes) && isFree();
    }

    /**
     * Whether a snapshot at {@code sequence} is new, and smaller than the bytes that it would free.
     */
    boolean pays(long sequence, long gainBytes) {
        return sequence > newestSequence && gainBytes > newestBytes && isFree();
    }

    /** Makes a snapshot at {@code sequence} if that gives the memory of removed rows to other partitions. */
    void makeIfShrunk(long sequence, Source source) {
        long now = world.clock().monotonicNanos();
        if (!peak.isSnapshotDue(now) || busy || now - SHRUNK_RETRY_NANOS < retriesAtNanos) {
            return;
        }
        if (sequence > newestSequence) {
            makeToFree(source);
        } else {
            // Only spare capacity has gone since the newest snapshot.
            peak.snapshotBegun();
            peak.snapshotWritten();
        }
    }

    private boolean isFree() {
        return !busy && world.clock().monotonicNanos() >= retriesAtNanos;
    }

    /** Makes a snapshot now, unless one is being made. */
    void make(Source source) {
        make(source, DiskPressure.NONE, (cut, write) -> write.run());
    }

    /** The same for a snapshot that frees disk space or memory, and so may borrow half of the disk's reserve. */
    void makeToFree(Source source) {
        make(source, DiskPressure.LOW, (cut, write) -> write.run());
    }

    private void make(Source source, DiskPressure tolerated, BiConsumer<Cut, Runnable> starter) {
        if (busy) {
            waiting = Math.max(waiting, 1);
            return;
        }
        busy = true;
        peak.snapshotBegun();
        waiting = 0;
        bytes = 0;
        events = 0;
        frames = 0;
        long since = world.clock().monotonicNanos();
        madeNanos = since;
        Snapshots.Subject subject = source.subject();
        SnapshotWriter writer = snapshots.writer(subject, tolerated);
        SteppedWork work = new SteppedWork(
                world,
                writer::step,
                () -> waiting,
                () -> written(writer, subject, since),
                problem -> failed(subject, problem));
        starter.accept(subject.cut(), work::begin);
    }

    /** Writes the rest of the snapshot in the making without pauses. */
    void hurry() {
        waiting = Integer.MAX_VALUE;
    }

    /** Makes a snapshot in place of the one with a damaged file, unless one is being made. */
    void replace(String path, Source source) {
        if (!busy) {
            world.readerLoop().execute(() -> snapshots.discard(path));
            make(source);
        }
    }

    /** The number of frames after which a snapshot of this age is replaced. */
    static long framesMax(long snapshotEvents, long ageNanos) {
        return Math.max(FRAMES_MIN, snapshotEvents / EVENTS_PER_FRAME) * (ageNanos < YOUNG_NANOS ? YOUNG_FACTOR : 1);
    }

    /** The minimum log growth, in bytes, after a snapshot of {@code newestBytes}. */
    static long growth(long newestBytes) {
        return newestBytes < LARGE_BYTES ? newestBytes / 2 : 2 * newestBytes;
    }

    private void restoreThere(Tables tables, Runnable afterPart, Consumer<Optional<Loaded>> then) throws IOException {
        long since = world.clock().monotonicNanos();
        Optional<Loaded> loaded = snapshots.load(tables, afterPart, this::warn);
        long nanos = world.clock().monotonicNanos() - since;
        world.partitionLoop().execute(() -> {
            loaded.ifPresent(found -> restored(found, nanos));
            then.accept(loaded);
        });
    }

    private void restored(Loaded found, long nanos) {
        newestBytes = found.bytes();
        newestSequence = found.from().sequence();
        newestSegment = found.from().place().segment();
        observer.restored(found.from().sequence(), found.bytes(), nanos);
    }

    private void warn(long sequence, Exception why) {
        world.partitionLoop().execute(() -> observer.snapshotFailed(sequence, why));
    }

    private void written(SnapshotWriter writer, Snapshots.Subject subject, long since) {
        long nanos = world.clock().monotonicNanos() - since;
        long size = writer.bytes();
        world.partitionLoop().execute(() -> {
            busy = false;
            subject.cut().release();
            peak.snapshotWritten();
            newestBytes = size;
            newestSequence = writer.sequence();
            newestSegment = subject.place().segment();
            observer.snapshotMade(writer.sequence(), size, nanos);
        });
    }

    private void failed(Snapshots.Subject subject, Exception why) {
        subject.cut().release();
        warn(subject.moment().sequence(), why);
        world.partitionLoop().execute(() -> {
            busy = false;
            retriesAtNanos = world.clock().monotonicNanos() + RETRY_NANOS;
        });
    }
}

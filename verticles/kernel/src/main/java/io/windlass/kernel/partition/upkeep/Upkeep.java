package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.archive.Archive;
import io.windlass.kernel.files.ReplicaKinds;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.partition.events.EventLookup;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.RecordedDigest;
import io.windlass.kernel.raft.transfer.IncomingState;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.kernel.snapshot.Loaded;
import io.windlass.kernel.snapshot.Snapshots;
import io.windlass.kernel.table.Tables;
import java.util.Optional;
import java.util.function.Consumer;

/** A partition's housekeeping: snapshots, other files, and disk and memory limits. */
public final class Upkeep {
    /** The number of events between two positions at which replicas compare their rows. */
    private static final long COMPARED_EVENTS = 4_096;

    private static final long DAY_NANOS = 86_400_000_000_000L;

    /** A table frees its buffers when it has not changed for one or two such periods. */
    private static final long TRIM_NANOS = 10_000_000_000L;

    /** The pause of a writer that waits for the readers of cuts. */
    private static final long CUT_WAIT_NANOS = 1_000_000;

    /** The share of their room from which cuts make snapshots hurry, and from which the writer waits. */
    private static final int HURRY_PERCENT = 25;

    private static final int WAIT_PERCENT = 100;

    private final PartitionPorts world;
    private final int partition;
    private final Tables tables;
    private final Consensus consensus;
    private final SpaceGuard room;
    private final Archivist archivist;
    private final SnapshotSchedule schedule;
    private final FinalFiles finalFiles;
    private final ErasureRounds erasures;
    private final LogKeeping keeping;
    private final Optional<LogThinning<?>> thinning;
    private final FileCare care;

    private final Optional<SnapshotSchedule> daily;
    private final IncomingState incoming;

    /** The content of a snapshot at the newest event, and that event's sequence. */
    private SnapshotSchedule.Source present;

    private long sequence;
    private boolean isPresentCurrent;
    private Optional<Snapshots.Subject> parent = Optional.empty();
    private RecordedDigest expected = RecordedDigest.NONE;
    private boolean hasFailed;
    private Runnable whenFreed = () -> {};
    private boolean awaitsCuts;
    private long trimmedNanos;

    /** Whether a frame has committed since all tables were measured. */
    private boolean hasCommitted;

    public Upkeep(
            PartitionPorts world,
            Limits all,
            LogReader reader,
            FeatureStates hosts,
            Consensus consensus,
            PartitionObserver observer) {
        this.world = world;
        this.trimmedNanos = world.clock().monotonicNanos();
        this.partition = reader.settings().partition();
        this.tables = hosts.tables();
        this.consensus = consensus;
        Limits.State limits = all.state();
        this.room = new SpaceGuard(all, hosts, world.clock(), observer);
        String directory = reader.settings().directory();
        Archive archive = new Archive(world.disk(), directory, room::filterBytes);
        this.archivist = new Archivist(
                world, limits.ids(), room, archive, tables.ageing(), () -> hosts.format(consensus, observer), observer);
        Snapshots snapshots = new Snapshots(world.disk(), reader, archive);
        this.schedule = new SnapshotSchedule(world, limits, snapshots, room.peak, observer);
        this.keeping = new LogKeeping(world, limits.keptNanos(), snapshots, reader, observer);
        var parts = new LogThinning.Parts(hosts, consensus, snapshots, archive, reader, this::checkpoint);
        this.thinning = hosts.keeper()
                .filter(keeper -> limits.keptNanos() != Limits.State.FOR_EVER)
                .map(keeper -> new LogThinning<>(world, parts, keeper, observer));
        this.incoming = new IncomingState(world.disk(), reader.settings());
        this.care = new FileCare(world, limits.care(), reader.settings(), consensus, observer);

        this.daily = limits.care().archives()
                ? Optional.of(new SnapshotSchedule(world, limits, snapshots.daily(), new ReplayPeak(), observer))
                : Optional.empty();
        this.finalFiles = new FinalFiles(world, directory, hosts, archivist, observer);
        this.erasures = new ErasureRounds(
                world,
                hosts,
                new ErasureRounds.Parts(finalFiles, archivist, archive, () -> hosts.format(consensus, observer)),
                observer);
    }

    public SpaceGuard room() {
        return room;
    }

    public Archivist archivist() {
        return archivist;
    }

    /** Lets a child of a split start from the {@link #lastRows} of its parent, and read no snapshot. */
    public void inherit(Snapshots.Subject rows) {
        parent = Optional.of(rows);
    }

    /** The committed rows, unless the partition has failed or has recovered no event. */
    public Optional<Snapshots.Subject> lastRows() {
        if (sequence == 0 || hasFailed) {
            return Optional.empty();
        }
        Snapshots.Subject last = present.subject();
        last.cut().release();
        return Optional.of(new Snapshots.Subject(tables.indexedCut(), last.moment(), last.place(), last.segments()));
    }

    /** The rows may be half changed from now on. */
    public void failed() {
        hasFailed = true;
        room.close();
    }

    /** Fills the empty tables from the parent's rows, or from the newest valid snapshot. */
    public void restore(Consumer<Optional<Loaded>> then, Consumer<Throwable> onError) {
        Consumer<Optional<Loaded>> note = parent.isPresent() ? loaded -> room.inherited() : loaded -> {};
        Runnable load =
                () -> schedule.restore(incoming, parent, tables, room::measureLoaded, note.andThen(then), onError);
        room.overrun().ifPresentOrElse(onError, load);
        parent = Optional.empty();
    }

    /** Sets the digest that the replay must reach. */
    public void expect(RecordedDigest recorded) {
        expected = recorded;
    }

    /** Updates the housekeeping after a commit. */
    public void committed(Consensus.Proposal frame) {
        isPresentCurrent = false;
        schedule.committed(frame);
        archivist.makeFiles(frame.timeNanos());
        hasCommitted = true;
        room.measure(/* changedOnly= */ true, archivist.isStuck());
        compare(frame);
    }

    /**
     * Compares the digest with that of the last run, and periodically with those of the other replicas. Frames are
     * identical on all replicas, so all choose the same positions.
     */
    private void compare(Consensus.Proposal frame) {
        long last = frame.firstSequence() + frame.count() - 1;
        if (expected.isAt(last, frame.timeNanos()) && expected.digest() != tables.digest()) {
            throw new ChangedReplayException(partition, expected, tables.digest());
        }
        if (last / COMPARED_EVENTS > (frame.firstSequence() - 1) / COMPARED_EVENTS) {
            consensus.compare(last, tables.digest());
        }
    }

    /**
     * Whether the partition may continue. If memory is full, evicts archived ids, and returns false
     * while it stays full and an archive file is being written, or while cuts hold too many old rows.
     */
    public boolean hasRoom(Runnable evictAll) {
        if (!hasRoomForCuts()) {
            return false;
        }
        if (room.isFull()) {
            evictAll.run();
            archivist.makeFiles();
            measure();
        }
        return !room.isFull() || !archivist.isSealing();
    }

    private boolean hasRoomForCuts() {
        long percent = room.measureCuts();
        if (percent >= HURRY_PERCENT) {
            schedule.hurry();
            archivist.endWait();
            daily.ifPresent(SnapshotSchedule::hurry);
        }
        if (percent >= WAIT_PERCENT && !awaitsCuts) {
            awaitsCuts = true;
            world.partitionLoop().schedule(this::endWait, CUT_WAIT_NANOS);
        }
        return percent < WAIT_PERCENT;
    }

    private void endWait() {
        awaitsCuts = false;
        whenFreed.run();
    }

    /** Sets the callback for when {@link #hasRoom} may have become true. */
    public void whenFreed(Runnable action) {
        whenFreed = action;
        archivist.whenEnded(action);
    }

    /** Whether memory is full of rows that wait for files. */
    public boolean isBehind() {
        return room.isFull() && archivist.isBehind();
    }

    /** Records the memory use of committed rows. */
    public void measure() {
        hasCommitted = false;
        room.measure(/* changedOnly= */ false, archivist.isStuck());
    }

    /**
     * Records the digest, makes a snapshot if it is time, and a final file if one is missing. Recovery does not call
     * this, since its rows are not checked yet.
     *
     * @param committed the newest event
     * @param newest the location of its frame
     * @param lookup knows the segments up to there
     */
    public void makeFilesIfDue(Moment committed, FrameLocation newest, EventLookup lookup) {
        if (present == null) {
            care.begin(lookup, this::rewrite);
        }
        present = () -> new Snapshots.Subject(tables.cut(), committed, newest, lookup.segments());
        sequence = committed.sequence();
        isPresentCurrent = true;
        consensus.record(new RecordedDigest(sequence, committed.timeNanos(), tables.digest()));
        if (thinning.isPresent()) {
            thinning.get().committed(sequence, lookup);
            if (newest.segment() > 1 && schedule.isDueIn(newest.segment())) {
                checkpoint(Long.MAX_VALUE);
            }
        }
        schedule.makeIfDue(present, archivist);
        finalFiles.writeIfDue();
        if (thinning.isEmpty()) {
            keeping.begin(lookup);
        }
    }

    private void rewrite(FileKind kind, String path) {
        if (kind.equals(ReplicaKinds.FINAL_FILE)) {
            finalFiles.rewrite(path);
        } else {
            schedule.replace(path, present);
        }
    }

    /** Moves the point from which a restart reads, if that frees more than it writes. */
    private void checkpoint(long gainBytes) {
        consensus.mark();
        if (schedule.pays(sequence, gainBytes)) {
            schedule.makeToFree(present);
        }
    }

    /**
     * Makes the snapshot of 00:00 UTC if the next frame, stamped {@code nextNanos}, begins a day.
     */
    public void closeDay(Moment committed, FrameLocation newest, EventLookup lookup, long nextNanos) {
        boolean isNewDay = nextNanos / DAY_NANOS > committed.timeNanos() / DAY_NANOS;
        if (isNewDay && committed.sequence() > 0 && daily.isPresent()) {
            daily.get().make(() -> new Snapshots.Subject(tables.cut(), committed, newest, lookup.segments()));
        }
    }

    /** Runs periodic work. An idle partition evicts its ids too, when others need the memory. */
    public void sweep(Runnable evict) {
        boolean isTight = room.isTight();
        if (isTight) {
            evict.run();
        }
        long now = world.clock().monotonicNanos();
        boolean trims = room.isMeasured() && now - trimmedNanos >= TRIM_NANOS;
        if (trims) {
            trimmedNanos = now;
            tables.trim();
        }
        room.measureCuts();
        if (isTight || trims || hasCommitted) {
            measure();
        }
        if (isPresentCurrent && room.isMeasured()) {
            schedule.makeIfShrunk(sequence, present);
        }
        if (isPresentCurrent) {
            erasures.sweep();
        }
        keeping.sweep();
        thinning.ifPresent(LogThinning::sweep);
        care.sweep();

        room.sweep();
    }

    /** Closes all files. */
    public void close() {
        erasures.close();
        keeping.close();
        thinning.ifPresent(LogThinning::close);
        care.close();

        room.close();

        archivist.close();
    }
}

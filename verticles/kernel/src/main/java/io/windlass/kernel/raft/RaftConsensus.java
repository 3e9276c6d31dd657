package io.windlass.kernel.raft;

import io.windlass.base.wire.Source;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.LogEnd;
import io.windlass.kernel.log.LogFeed;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.log.LogRecovery;
import io.windlass.kernel.log.LogStart;
import io.windlass.kernel.log.RaftRounds;
import io.windlass.kernel.log.RoundLink;
import io.windlass.kernel.log.SegmentedLog;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.StartPoint;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One replica of one partition's group, driven by MicroRaft on the Raft loop.
 *
 * <pre>
 *   start -> recovering -> founding -> running -> stopped
 *                 \------------\---------\----> failed (final: a write or a sync failed, or damage)
 * </pre>
 */
public final class RaftConsensus implements Consensus {
    private static final int OUTSTANDING_BLOCKS = 2;

    /** More frames than a partition proposes before it learns that the disk is full. */
    private static final int RESERVED_FRAMES = 3;

    private static final long LOOK_NANOS = 250_000_000L;

    /** The bytes written between two snapshot positions, which a restart reads again. */
    private static final long SNAPSHOT_BYTES = 64L << 20;

    /** Smaller segments get a position each, down to this size: a log ends before a position. */
    private static final long SNAPSHOT_BYTES_MIN = 1L << 20;

    private final PartitionPorts world;
    private final RaftSettings settings;
    private final RaftTasks tasks;
    private final RaftRounds rounds;
    private final OpenFiles files = new OpenFiles();
    private Notices notices;
    private RaftRecovery recovery;
    private CommitHint hint;
    private FileExchange exchange;
    private SegmentedLog log;
    private Optional<Founding> founding = Optional.empty();
    private Optional<RaftMember> replica = Optional.empty();
    private String member = "";
    private long hintedIndex;
    private int outstanding;
    private long snapshotAt;
    private boolean roomy = true;
    private DiskPressure pressure = DiskPressure.NONE;
    private boolean looksAgain;
    private boolean readAll;
    private boolean failed;
    private volatile long lackedIndex = Long.MAX_VALUE;

    /** Used on the partition's loop. */
    private boolean haveCommandsWaited;

    /** A replica that has not started; its files are on {@code world.disk()}. */
    public RaftConsensus(PartitionPorts world, RaftSettings settings) {
        this(world, settings, RaftRounds.ofOneReplica(world));
    }

    /** The same for a replica that shares its Raft loop, and the {@code rounds} on it, with others. */
    public RaftConsensus(PartitionPorts world, RaftSettings settings, RaftRounds rounds) {
        this.world = world;
        this.rounds = rounds;
        this.settings = settings;
        this.tasks = new RaftTasks(world.raftLoop(), this::afterTasks);
    }

    @Override
    public void start(StartPoint from, Listener listener) {
        long segmentBytes = settings.log().segmentBytes();
        notices = new Notices(world.partitionLoop(), tasks, listener, segmentBytes);
        tasks.enter(() -> orFail(() -> beginRecovery(from)));
    }

    @Override
    public void commandsWait() {
        haveCommandsWaited = true;
    }

    @Override
    public void propose(int term, Proposal events) {
        boolean hasQueued = haveCommandsWaited;
        haveCommandsWaited = false;
        tasks.enter(() -> replica.ifPresent(running -> running.propose(term, events, hasQueued)));
    }

    @Override
    public void confirm(Consumer<Boolean> onDone) {
        tasks.enter(() -> replica.ifPresentOrElse(running -> running.confirm(onDone), () -> deny(onDone)));
    }

    @Override
    public void compare(long sequence, long digest) {
        tasks.enter(() -> replica.ifPresent(running -> running.compare(sequence, digest)));
    }

    @Override
    public void handOver(Optional<String> node) {
        tasks.enter(() -> replica.ifPresent(running -> running.handOver(node)));
    }

    @Override
    public void remove(String node, Consumer<Boolean> onDone) {
        tasks.enter(() -> replica.ifPresentOrElse(running -> running.remove(node, onDone), () -> deny(onDone)));
    }

    @Override
    public void repair(long segment, Consumer<Boolean> onDone) {
        if (settings.nodes().size() == 1) {
            onDone.accept(false);
        } else {
            tasks.enter(() -> exchange.repair(segment, hintedIndex, onDone));
        }
    }

    @Override
    public void mark() {
        tasks.enter(() -> replica.ifPresent(RaftMember::mark));
    }

    @Override
    public long lackedIndex() {
        return lackedIndex;
    }

    /** Answers false while no replica runs, possibly even before {@link #start}. */
    private void deny(Consumer<Boolean> onDone) {
        if (notices == null) {
            world.partitionLoop().execute(() -> onDone.accept(false));
        } else {
            notices.add(listener -> onDone.accept(false));
        }
    }

    @Override
    public void stop() {
        world.raftLoop().execute(this::close);
    }

    /** Returns the failure of the journal, if the log could not leave it. */
    private Optional<Throwable> close() {
        if (tasks.stop()) {
            settings.placement().leads(Optional.empty());
            world.link().close();
        }
        return files.close();
    }

    private void beginRecovery(StartPoint from) throws IOException {
        String directory = settings.log().directory();
        ReplicaRecord record = ReplicaFormat.load(world, settings);
        member = record.member();
        exchange = files.add(new FileExchange(member, world, settings, this::copied));
        hint = files.add(CommitHint.open(world.disk(), directory));
        hintedIndex =
                Math.max(from.index(), Math.max(hint.read(), record.newer().index()));
        LogStart start = RaftRecovery.from(from, record.older());
        LogRecovery reading = new LogRecovery(world.disk().waiting(), settings.log(), hintedIndex, start);
        Tail tail = new Tail(files.add(new LogReader(world.disk(), settings.log())));
        recovery = files.add(new RaftRecovery(reading, from, record.older(), tail, notices));
        readOn(record, tail);
    }

    /** Reads blocks while the partition keeps up with them. */
    private void readOn(ReplicaRecord record, Tail tail) throws IOException {
        while (!readAll && outstanding < OUTSTANDING_BLOCKS) {
            readAll = !recovery.step();
            outstanding++;
            notices.deliverThen(() -> tasks.enter(() -> orFail(() -> blockDone(record, tail))));
        }
    }

    private void blockDone(ReplicaRecord record, Tail tail) throws IOException {
        outstanding--;
        readOn(record, tail);
        if (readAll && outstanding == 0) {
            run(record, tail);
        }
    }

    private void run(ReplicaRecord record, Tail tail) throws IOException {
        LogEnd end = recovery.end();
        recovery.close();
        log = files.add(new SegmentedLog(world.disk(), settings.log(), end, rounds.journal()));
        tail.recovered(end.index());
        tail.places(log::track);
        LogFeed feed = files.add(new LogFeed(world.disk(), settings.log(), MessageWriter.FRAME_BYTES));
        Library library = new Library(world, settings, tasks, rounds, new RoundLink(world.link(), rounds));
        FrameStore store = new FrameStore(library, notices, log, tail, record, this::applied, this::fail);
        notices.add(Listener::recovered);
        RaftMember running = new RaftMember(library, store, tail, feed, new Leadership(notices), notices, this::fail);
        Founding begin = new Founding(
                member, settings, world.link(), tasks, founders -> orFail(() -> founded(store, running, founders)));
        founding = Optional.of(begin);
        world.link().open((node, bytes) -> tasks.enter(() -> orFail(() -> received(bytes))));
        if (record.isFounded()) {
            begin.founded(record.founders());
            take(running);
        } else {
            begin.begin();
        }
    }

    private void founded(FrameStore store, RaftMember running, GroupMembers founders) throws IOException {
        store.found(founders);
        take(running);
    }

    private void take(RaftMember running) {
        running.start(recovery.deliveredIndex());
        running.watch();
        replica = Optional.of(running);
    }

    private void received(byte[] bytes) throws IOException {
        Source source = new Source(bytes);
        Optional<Envelope> envelope = Envelope.read(source);
        if (envelope.isEmpty() || !envelope.get().isFor(member)) {
            return;
        }
        if (envelope.get().kind().isFounding()) {
            founding.orElseThrow().received(envelope.get(), source);
        } else if (replica.isPresent()) {
            received(replica.get(), envelope.get(), bytes, source);
        }
    }

    private void received(RaftMember running, Envelope envelope, byte[] bytes, Source source) throws IOException {
        switch (envelope.kind()) {
            case FETCH -> running.committedEnd().ifPresent(end -> exchange.serve(envelope, source, end));
            case FETCHED -> exchange.answered(source);
            case EXPIRED -> {
                // The message may be late, and this member further by now.
                if (applied() <= source.u64()) {
                    exchange.copyFrom(envelope.sender());
                }
            }
            default -> running.received(envelope, bytes, source);
        }
    }

    private void copied(StateOffer offer) {
        tasks.enter(() -> orFail(() -> exchange.adopt(offer, replica.orElseThrow())));
    }

    private long applied() {
        return replica.map(RaftMember::appliedIndex).orElse(0L);
    }

    /**
     * Passes a failure of {@code future} to {@code onProblem}. Successes are reported by the state
     * machine.
     */
    @SuppressWarnings("FutureReturnValueIgnored")
    static void watch(CompletableFuture<?> future, Consumer<Throwable> onProblem) {
        future.exceptionally(problem -> {
            onProblem.accept(problem);
            return null;
        });
    }

    private void afterTasks() {
        if (replica.isPresent() && !failed) {
            replica.get().look();
            lackedIndex = replica.get().lackedIndex();
            orFail(this::look);
        }
        if (applied() > hintedIndex && !failed) {
            hintedIndex = applied();
            orFail(() -> hint.write(hintedIndex));
        }
        if (notices != null) {
            notices.deliver();
        }
    }

    /** Reserves disk space for frames in flight, and takes a Raft snapshot when one is due. */
    private void look() throws IOException {
        boolean enough = log.hasRoom(RESERVED_FRAMES * settings.log().frameBytesMax());
        if (enough != roomy) {
            roomy = enough;
            notices.add(listener -> listener.room(enough));
        }
        DiskPressure now = pressure();
        if (now != pressure) {
            pressure = now;
            notices.add(listener -> listener.pressure(now));
        }
        if ((!enough || now != DiskPressure.NONE) && !looksAgain) {
            looksAgain = true;
            tasks.after(LOOK_NANOS, () -> looksAgain = false);
        }
        long interval = Math.max(SNAPSHOT_BYTES_MIN, settings.log().segmentBytes());
        if (log.written() - snapshotAt >= Math.min(SNAPSHOT_BYTES, interval)) {
            snapshotAt = log.written();
            replica.get().mark();
        }
    }

    /**
     * Preallocated space is the log's own, so the wallet uses it however full the disk is. One
     * frame of it stays for commands that free room.
     */
    private DiskPressure pressure() throws IOException {
        DiskPressure ofDisk = world.disk().pressure();
        long needed = (RESERVED_FRAMES + 1L) * settings.log().frameBytesMax();
        return ofDisk == DiskPressure.CRITICAL && log.preparedBytes() > needed ? DiskPressure.HIGH : ofDisk;
    }

    private void fail(Throwable reason) {
        if (failed) {
            return;
        }
        failed = true;
        notices.dropHeld();
        // Files that a replay will write to must be neither replaced nor deleted.
        Throwable cause = close().orElse(reason);
        Optional<Long> damaged = cause instanceof DamagedLogException damage ? damage.segment() : Optional.empty();
        if (damaged.isPresent() && settings.nodes().size() > 1) {
            replica.ifPresent(any -> notices.add(Listener::refused));
            notices.add(listener -> repairThenFail(damaged.get(), cause, listener));
        } else {
            notices.add(listener -> listener.failed(cause));
        }
        notices.deliver();
    }

    /**
     * Damage has stopped the member: after a repair it can start again. On the partition's loop.
     */
    private void repairThenFail(long segment, Throwable damage, Listener listener) {
        FileExchange last = new FileExchange(member, world, settings, offer -> {});
        last.listenAlone(hintedIndex);
        last.repair(segment, hintedIndex, isRepaired -> {
            last.close();
            world.link().close();
            listener.failed(isRepaired ? new FilesReplacedException("it has repaired its log") : damage);
        });
    }

    private void orFail(DiskStep step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            fail(e);
        }
    }
}

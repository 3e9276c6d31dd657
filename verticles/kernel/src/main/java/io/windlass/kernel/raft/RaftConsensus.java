package io.windlass.kernel.raft;

import io.windlass.base.wire.Source;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.RaftRounds;
import io.windlass.kernel.log.SegmentedLog;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.RecordedDigest;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.replica.DiskStep;
import io.windlass.kernel.raft.replica.GroupMembers;
import io.windlass.kernel.raft.replica.OpenFiles;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.raft.replica.ReplicaFormat;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import io.windlass.kernel.raft.transfer.FileExchange;
import io.windlass.kernel.raft.transfer.StateOffer;
import java.io.IOException;
import java.util.Optional;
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

    private final PartitionPorts world;
    private final RaftSettings settings;
    private final RaftTasks tasks;
    private final Library library;
    private final OpenFiles files = new OpenFiles();
    private Notices notices;
    private RaftRecovery recovery;
    private CommitHint hint;
    private FileExchange exchange;
    private LogSpace space;
    private Optional<Founding> founding = Optional.empty();
    private Optional<RaftMember> replica = Optional.empty();
    private String member = "";
    private long hintedIndex;
    private int outstanding;
    private boolean readAll;
    private boolean failed;
    private volatile long lackedIndex = Long.MAX_VALUE;

    /** The partition sets it without waking the Raft loop, whose next task stores it. */
    private volatile RecordedDigest digest = RecordedDigest.NONE;

    private RecordedDigest hintedDigest = RecordedDigest.NONE;

    /** Used on the partition's loop. */
    private boolean haveCommandsWaited;

    /** A replica that has not started; its files are on {@code world.disk()}. */
    public RaftConsensus(PartitionPorts world, RaftSettings settings) {
        this(world, settings, RaftRounds.ofOneReplica(world));
    }

    /** The same for a replica that shares its Raft loop, and the {@code rounds} on it, with others. */
    public RaftConsensus(PartitionPorts world, RaftSettings settings, RaftRounds rounds) {
        this.world = world;
        this.settings = settings;
        this.tasks = new RaftTasks(world.raftLoop(), this::afterTasks, this::fail);
        this.library = new Library(world, settings, tasks, rounds);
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
    public void record(RecordedDigest newest) {
        digest = newest;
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
            settings.placement().serves(false);
            settings.placement().leads(Optional.empty());
            world.link().close();
        }
        return files.close();
    }

    private void beginRecovery(StartPoint from) throws IOException {
        String directory = settings.log().directory();
        library.rounds().journal().recover();
        ReplicaRecord record = ReplicaFormat.load(world, settings);
        member = record.member();
        exchange = files.add(new FileExchange(member, world, settings, this::copied));
        hint = files.add(CommitHint.open(world.disk(), directory));
        hintedIndex =
                Math.max(from.index(), Math.max(hint.read(), record.newer().index()));
        RecordedDigest last = hint.digest();
        digest = last;
        hintedDigest = last;
        notices.add(listener -> listener.recorded(last));
        files.add(this::writeLastDigest); // Runs before the hint closes.
        recovery = files.add(new RaftRecovery(library, files, hintedIndex, from, record.older(), notices));
        readOn(record);
    }

    /** Reads blocks while the partition keeps up with them. */
    private void readOn(ReplicaRecord record) throws IOException {
        while (!readAll && outstanding < OUTSTANDING_BLOCKS) {
            readAll = !recovery.step();
            outstanding++;
            notices.deliverThen(() -> tasks.enter(() -> orFail(() -> blockDone(record))));
        }
    }

    private void blockDone(ReplicaRecord record) throws IOException {
        outstanding--;
        readOn(record);
        if (readAll && outstanding == 0) {
            run(record);
        }
    }

    private void run(ReplicaRecord record) throws IOException {
        SegmentedLog log = recovery.finish();
        space = new LogSpace(library, log, notices);
        FrameStore store = new FrameStore(library, notices, log, recovery.tail(), record, this::applied, this::fail);
        notices.add(Listener::recovered);
        RaftMember running = new RaftMember(
                library,
                store,
                recovery.tail(),
                files.add(library.newFeed()),
                new Leadership(notices),
                notices,
                this::fail);
        Founding begin = new Founding(
                member, settings, world.link(), tasks, founders -> orFail(() -> founded(store, running, founders)));
        founding = Optional.of(begin);
        world.link().open(new InboundMessages(tasks::enter, bytes -> orFail(() -> received(bytes))));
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
        if (envelope.isEmpty()) {
            return;
        }
        if (!envelope.get().isFor(member)) {
            if (replica.isPresent()) {
                replica.get().overheard(envelope.get(), bytes, source);
            }
        } else if (envelope.get().kind().isFounding()) {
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
        tasks.enter(() -> orFail(() -> adopt(offer, replica.orElseThrow())));
    }

    /** A log that has the copy's last entry by now stays: a leader may count on later entries (Raft, section 7). */
    private void adopt(StateOffer offer, RaftMember running) throws IOException {
        if (running.has(offer.index(), offer.term())) {
            exchange.discardCopy();
        } else {
            running.checkpoint();
            exchange.adopt(offer, running.record());
        }
    }

    private long applied() {
        return replica.map(RaftMember::appliedIndex).orElse(0L);
    }

    private void afterTasks() {
        if (replica.isPresent() && !failed) {
            orFail(() -> space.look(replica.get()));
            replica.get().look();
            lackedIndex = replica.get().lackedIndex();
        }
        if (isHintBehind()) {
            orFail(() -> writeHint(Math.max(hintedIndex, applied())));
        }
        if (notices != null) {
            notices.deliver();
        }
    }

    private boolean isHintBehind() {
        return !failed && (applied() > hintedIndex || !digest.equals(hintedDigest));
    }

    private void writeHint(long index) throws IOException {
        hintedIndex = index;
        hintedDigest = digest;
        hint.write(index, hintedDigest);
    }

    /** Keeps the index, since entries that were applied after it may still wait for their sync. */
    private void writeLastDigest() throws IOException {
        if (isHintBehind()) {
            writeHint(hintedIndex);
        }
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
            notices.add(listener -> new FileExchange(member, world, settings, offer -> {})
                    .repairAlone(damaged.get(), hintedIndex, cause, listener::failed));
        } else {
            notices.add(listener -> listener.failed(cause));
        }
        notices.deliver();
    }

    private void orFail(DiskStep step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            fail(e);
        }
    }
}

package io.windlass.kernel.partition;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.packed.OutgoingRun;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.events.EventLookup;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.partition.upkeep.Upkeep;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Tables;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One partition: the single writer of its tables, on one loop.
 *
 * <pre>
 *   RECOVERING --recovered--> FOLLOWING --leading(term)--> LEADING
 *                                 ^------following-----------/
 *   any --failed--> STOPPED
 * </pre>
 *
 * <p>As leader it decides the queued commands as one frame whenever {@link Limits#mayDecide} allows
 * another frame in flight. All calls are made on its loop.
 */
public final class Partition implements Consensus.Listener {
    private final int number;
    private final PartitionPorts world;
    private final Consensus consensus;
    private final Limits limits;
    private final PartitionObserver observer;
    private final Callbacks callbacks;
    private final Tables tables;
    private final FeatureStates hosts;
    private final EventLookup lookup;
    private final AppliedLog applied;
    private final Inquiries inquiries;
    private final Upkeep upkeep;
    private final Fetching fetching;
    private final Inbox inbox;
    private final Intake intake;
    private final FrameBuilder builder;
    private final Decider decider;
    private final InFlight inFlight;
    private final FrameProposals proposals;
    private Phase phase = Phase.RECOVERING;
    private Optional<Runnable> whenIdle = Optional.empty();

    /**
     * A partition that has not started.
     *
     * @param number its number, unique across all groups
     * @param features the features it hosts
     * @param consensus its member of the replication group
     * @param reader reads its log for snapshots, on the reader's loop
     */
    public Partition(
            int number,
            List<Feature<?>> features,
            PartitionPorts world,
            Consensus consensus,
            LogReader reader,
            Limits limits,
            PartitionObserver observer) {
        this.number = number;
        this.world = world;
        this.consensus = consensus;
        this.limits = limits;
        this.observer = observer;
        this.hosts = new FeatureStates(features);
        this.tables = hosts.tables();
        this.callbacks = new Callbacks(observer);
        this.lookup = new EventLookup(consensus, world, limits, reader, hosts, this::notRead, observer);
        this.upkeep = new Upkeep(world, limits, reader, hosts, consensus, observer);
        this.applied = new AppliedLog(number, hosts, lookup, upkeep);
        this.inquiries = new Inquiries(
                world.partitionLoop(),
                lookup,
                tables.ageing().committed(),
                upkeep.archivist(),
                limits.lookups(),
                this::notRead,
                callbacks);
        this.inbox = new Inbox(limits, hosts::isPaused);
        this.intake = new Intake(inbox, upkeep.room(), hosts, callbacks, world.clock(), observer);
        int bytes = reader.settings().eventBytesMax();
        builder = new FrameBuilder(hosts.newCodec(), () -> hosts.format(consensus, observer), limits, bytes);
        Runnable tickLater = () -> world.partitionLoop().execute(this::tick);
        upkeep.archivist().whenMoved(inbox::forgetNear);
        this.fetching = new Fetching(tables.ageing().decided(), upkeep.archivist(), inbox, tickLater, this::notRead);
        this.decider = new Decider(builder, inbox, lookup, inquiries, fetching, limits, tickLater, observer);
        this.inFlight = new InFlight(consensus, world, observer, this::tick);
        Runnable sealRows = () -> tables.seal(hosts.format(consensus, observer));
        this.proposals = new FrameProposals(builder, decider, inFlight, consensus, world.clock(), sealRows);
    }

    /** Recovers from the newest snapshot and the log after it, and joins the group. */
    public void start() {
        applied.restore(from -> consensus.start(from, new Pace(this, upkeep, fetching, observer)), this::giveUp);
        sweepLater();
    }

    /** Queues a command for the next {@link #tick}. */
    public <S> void submit(Feature<S> feature, Command<S> command, Consumer<Reply> onReply) {
        intake.submit(feature, command, onReply, phaseForCommands());
    }

    /**
     * Queues packed commands.
     *
     * @param places the indexes of those that this partition decides, at least one
     * @param onDone called when each of them has its result
     */
    public <S> void submit(Feature<S> feature, PackedCommands<S> packed, int[] places, Runnable onDone) {
        intake.submit(feature, packed, places, onDone, phaseForCommands());
    }

    /** Runs {@code batch}, which submits commands of about {@code bytes}. A full inbox refuses all of them or none. */
    public void submitWhole(int bytes, boolean isUrgent, Runnable batch) {
        inbox.addWhole(bytes, isUrgent, batch);
    }

    /** Decides queued commands while more frames may be in flight. */
    public void tick() {
        guarded(() -> {
            upkeep.room().requireHeap();
            while (phase == Phase.LEADING
                    && isDivided()
                    && upkeep.hasRoom(fetching::leaveAll)
                    && (inbox.hasNext() || builder.chain.isWriting())
                    && decider.hasRoom()
                    && inFlight.hasRoom(limits, inbox.commands() + builder.chain.backlog(), decider.hasSteps())) {
                proposals.decide();
            }
        });
        leaveIfIdle();
    }

    /** Answers {@code question} from the committed rows. */
    public <S> void ask(Feature<S> feature, Question<S> question, Consumer<Reply> onReply) {
        if (phase == Phase.RECOVERING || phase == Phase.STOPPED || !isDivided()) {
            onReply.accept(Replies.notReady());
        } else if (builder.chain.isOpen()) {
            builder.chain.hold(
                    () -> ask(feature, question, onReply),
                    onReply,
                    world.clock().monotonicNanos());
        } else {
            inquiries.ask(hosts.of(feature), question, applied::end, onReply);
        }
    }

    /** A frozen cut of the committed rows. */
    public Cut cut() {
        return tables.cut();
    }

    /** The upkeep of its memory and files. */
    public Upkeep upkeep() {
        return upkeep;
    }

    /** The committed rows of a feature. */
    public <S> S committed(Feature<S> feature) {
        return hosts.of(feature).committed();
    }

    /** A number that rises when a commit changes a table that the state of {@code feature} reads. */
    public long version(Feature<?> feature) {
        return hosts.of(feature).version().getAsLong();
    }

    /** The committed events, one after the other. */
    public EventFeed events() {
        return new EventFeed(hosts, lookup, inquiries, callbacks);
    }

    /** Removes and returns the runs of the frames that it has decided and committed. */
    public List<OutgoingRun> departures() {
        return decider.departures();
    }

    /** Whether this replica decides. */
    public boolean isLeading() {
        return phase == Phase.LEADING;
    }

    /** Whether the rows are its own, and no longer those of its parent. Nothing is decided or read until then. */
    public boolean isDivided() {
        return hosts.isDivided(number);
    }

    /** Whether a split lets it start no work. */
    public boolean isPaused() {
        return hosts.isPaused();
    }

    /** Whether this leader has proposed only some frames of an outcome. */
    public boolean isInStep() {
        return builder.chain.isWriting();
    }

    /** The position of the newest committed event. */
    public Moment committed() {
        return applied.end();
    }

    /** The time that this leader would give a frame now. */
    public long timeNanos() {
        return proposals.timeNanos();
    }

    /** The digest of the committed rows. */
    public long digest() {
        return tables.digest();
    }

    /** Refuses new commands, waits for those in flight, then stops consensus. */
    public void stop(Runnable done) {
        inbox.stop("the node is stopping");
        whenIdle = Optional.of(() -> {
            phase = Phase.STOPPED;
            consensus.stop();
            upkeep.close();
            lookup.close();
            done.run();
        });
        leaveIfIdle();
    }

    @Override
    public void recovering(long index, long commitIndex) {
        observer.recovering(index, commitIndex);
    }

    @Override
    public void recovered() {
        if (phase == Phase.STOPPED) {
            return;
        }
        phase = Phase.FOLLOWING;
        hosts.publish(number, observer);
        upkeep.measure();
        observer.reached(0, applied.end(), digest());
        applied.reportRecovery(observer);
        applied.makeFilesIfDue();
    }

    @Override
    public void committed(int inTerm, Consensus.Proposal events, FrameLocation place) {
        if (phase != Phase.STOPPED) {
            guarded(() -> commit(inTerm, events, place));
            tick();
        }
    }

    @Override
    public void leading(int newTerm) {
        if (phase == Phase.STOPPED) {
            return;
        }
        guarded(() -> {
            phase = Phase.LEADING;
            proposals.lead(newTerm, applied.end());
            builder.chain.resume();
            if (!isDivided()) {
                proposals.divide();
            }
            inbox.elsewhere(false);
            inbox.addFirst(Genesis.commands(hosts, timeNanos(), world.clock(), observer::ready));
        });
        tick();
    }

    @Override
    public void settled(int inTerm) {
        observer.reached(inTerm, applied.end(), digest());
        inFlight.refuseLeft();
        leaveIfIdle();
    }

    @Override
    public void following(Optional<String> leader) {
        if (phase == Phase.STOPPED || phase == Phase.RECOVERING) {
            return;
        }
        phase = Phase.FOLLOWING;
        tables.drop();
        inFlight.leave();
        decider.leave();
        inbox.elsewhere(leader.isPresent());
        observer.following(leader);
        leaveIfIdle();
    }

    @Override
    public void room(boolean enough) {
        upkeep.room().onDisk(enough);
        if (!enough) {
            inbox.diskFull();
        }
    }

    @Override
    public void failed(Throwable cause) {
        if (phase == Phase.STOPPED) {
            return;
        }
        phase = Phase.STOPPED;
        upkeep.failed();
        inFlight.drop();
        builder.chain.release();
        decider.stop();
        inbox.stop("the partition has stopped");
        observer.failed(cause);
        tables.drop(); // Last, since rows that a bug has left half changed may throw.
        leaveIfIdle();
    }

    private Phase phaseForCommands() {
        return whenIdle.isPresent() ? Phase.STOPPED : phase;
    }

    private void commit(int inTerm, Consensus.Proposal events, FrameLocation place) {
        applied.prepare(events);
        if (inFlight.isOwn(inTerm, events)) {
            tables.commit();
        } else {
            applied.replay(events);
            fetching.leave(events.count());
        }
        applied.advance(events, place);
        observer.reached(inTerm, applied.end(), digest());
        upkeep.committed(events);
        builder.chain.releaseIfComplete();
        inbox.wake();
        hosts.publish(number, observer);
        inFlight.remove(inTerm, events)
                .ifPresent(frame -> frame.commit(observer, world.clock().monotonicNanos()));
        if (phase != Phase.RECOVERING) {
            applied.makeFilesIfDue();
        }
    }

    private void leaveIfIdle() {
        if (whenIdle.isPresent() && inFlight.isSettled() && !isInStep()) {
            Runnable leave = whenIdle.get();
            whenIdle = Optional.empty();
            leave.run();
        }
    }

    private void sweepLater() {
        world.partitionLoop().schedule(this::sweep, limits.waitNanos() / 8);
    }

    private void sweep() {
        if (phase == Phase.STOPPED) {
            return;
        }
        long before = world.clock().monotonicNanos() - limits.waitNanos();
        decider.expire(before);
        builder.chain.expire(before);
        inbox.expire(before);
        inFlight.expire(before);
        upkeep.sweep(() -> fetching.leave(limits.frameEvents() * 8));
        tick(); // Frees memory that was full while no file of ids could be written.
        sweepLater();
    }

    private void guarded(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | Error e) {
            giveUp(e);
        }
    }

    private void notRead(Throwable cause) {
        if (phase != Phase.STOPPED && !callbacks.reportIfDamage(cause)) {
            giveUp(cause);
        }
    }

    /** Stops the partition and its member of the group. */
    public void giveUp(Throwable cause) {
        consensus.stop();
        failed(cause);
    }
}

package io.windlass.edge.node.hosting;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.windlass.kernel.job.DueCommands;
import io.windlass.kernel.job.Wakeups;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One partition on its event loop. Every node has one for every partition, as long as it runs; the
 * replica in it comes and goes with the placement. A replica's Raft member, its snapshots and the
 * reading of its log run on threads that it shares with other replicas.
 */
public final class PartitionVerticle extends VerticleBase {
    private static final long DRAIN_MILLIS = 50;

    private final NodeResources machine;
    private final PartitionSettings settings;
    private final List<Runnable> onLocalChange = new CopyOnWriteArrayList<>();
    private final KnownLeader leadership;
    private final FrameRing ring = new FrameRing(this);
    private final Staleness staleness = new Staleness();
    private ReadGate gate;
    private Wakeups wakeups;
    private DueCommands due;
    private Watches watches;
    private Mailbox<PartitionTask> mailbox;
    private Optional<Replica> replica = Optional.empty();

    /** Outlives its replica for as long as tasks may wait for it. */
    private Optional<PartitionRun> run = Optional.empty();

    private volatile boolean hasReplica;
    private volatile boolean isLocal;
    private volatile List<String> replicas;
    private volatile Consumer<Partition> onCommit = partition -> {};
    private volatile Optional<String> failure = Optional.empty();
    private volatile boolean hasEnded;
    private volatile Optional<ParentRows> inherited = Optional.empty();
    private boolean isStopping;

    /**
     * The parts of a replica.
     *
     * @param raft the thread of its Raft member and log
     * @param reader the thread that reads and writes its snapshots
     * @param history the thread that reads its log back
     * @param member makes its Raft member
     */
    public record Replica(
            Loop raft,
            Loop reader,
            Loop history,
            PartitionSettings settings,
            PartitionObserver observer,
            BiFunction<PartitionPorts, RaftSettings, Consensus> member) {}

    /** A partition without a replica on this node. */
    public PartitionVerticle(NodeResources machine, PartitionSettings settings) {
        super();
        this.machine = machine;
        this.settings = settings;
        this.replicas = settings.raft().nodes();
        this.leadership = new KnownLeader(settings.number(), machine.directory());
    }

    /**
     * A partition whose replica starts with it, and has the Raft member that {@code member} makes.
     */
    public PartitionVerticle(
            NodeResources machine,
            Loop raft,
            Loop reader,
            Loop history,
            PartitionSettings settings,
            PartitionObserver observer,
            BiFunction<PartitionPorts, RaftSettings, Consensus> member) {
        this(machine, settings);
        this.replica = Optional.of(new Replica(raft, reader, history, settings, observer, member));
        this.isLocal = true;
    }

    /** Begins recovery; the observer is notified when the partition is ready. */
    @Override
    public Future<?> start() {
        machine.pinning().apply(settings.number()).bind();
        Loop loop = new ContextLoop(context);
        Limits limits = settings.limits();
        watches = new Watches(loop);
        gate = new ReadGate(this::barrier, staleness, leadership, loop, limits.lookups(), limits.waitNanos());
        mailbox = new Mailbox<>(
                loop,
                limits.mailboxBytes(),
                PartitionTask::bytes,
                errand -> errand.run(run.orElseThrow().partition()),
                () -> run.ifPresent(running -> running.partition().tick()));
        wakeups = new Wakeups(loop, machine.clock());
        due = new DueCommands(settings.features(), wakeups, machine.clock());
        wakeups.add(
                DueCommands.PERIOD_NANOS,
                (partition, deadlines) -> run.orElseThrow().export(deadlines.get()));
        replica.ifPresent(this::begin);
        return Future.succeededFuture();
    }

    /** Starts a replica; its observer is notified when it is ready. Any thread. */
    public Future<Void> attach(Replica own) {
        return onLoop(() -> {
            replica = Optional.of(own);
            beginAgain();
            return Future.succeededFuture();
        });
    }

    /** Lets the replica answer reads, since it has caught up. Any thread. */
    public Future<Void> serve() {
        return onLoop(() -> {
            if (failure.isEmpty() || readable().isPresent()) {
                failure = Optional.empty();
                staleness.confirm();
                local(hasReplica);
            }
            return Future.succeededFuture();
        });
    }

    /** Leaves reads to other replicas, if there are any, until {@link #serve}. Called on the partition's loop. */
    public void standAside(String reason) {
        failure = Optional.of(reason);
        local(!hasPeers());
    }

    /** The reason why the replica here stands aside. Any thread. */
    public Optional<String> failure() {
        return failure;
    }

    /** The reason why the only replica has stopped. Any thread. */
    public Optional<String> outage() {
        return failure.isEmpty() || hasPeers() || leadership.isHere() ? Optional.empty() : failure;
    }

    /** Whether another node has a voting replica. Any thread. */
    public boolean hasPeers() {
        return replicas.stream().anyMatch(node -> !node.equals(settings.raft().node()));
    }

    /** Ends the replica, and completes when its files are closed. Any thread. */
    public Future<Void> detach() {
        return onLoop(() -> {
            hasReplica = false;
            replica = Optional.empty();
            local(false);
            long wait = TimeUnit.NANOSECONDS.toMillis(settings.limits().waitNanos());
            Optional<PartitionRun> last = run;
            return end().onSuccess(
                            done -> vertx.setTimer(2 * wait, timer -> run = run.equals(last) ? Optional.empty() : run));
        });
    }

    /**
     * Ends the partition for good: its children take its place once its replica has {@code ended}. Any thread.
     *
     * @return completes with the rows that they {@link #inherit}
     */
    public Future<Optional<ParentRows>> retire(Future<Void> ended) {
        hasEnded = true;
        context.runOnContext(nothing -> gate.committed(Long.MAX_VALUE));
        return ended.compose(done -> onLoop(() -> {
            // The children need its memory, once its mailbox is empty.
            vertx.setTimer(DRAIN_MILLIS, timer -> run = Optional.empty());
            return Future.succeededFuture(run.flatMap(last -> ParentRows.of(last.partition())));
        }));
    }

    /** Gives the next replica the rows of the parent whose files it has. Any thread, before {@link #attach}. */
    public void inherit(ParentRows rows) {
        inherited = Optional.of(rows);
    }

    /** See {@link Partition#isDivided}. Called on the partition's loop. */
    public boolean isDivided() {
        return run.filter(one -> one.partition().isDivided()).isPresent();
    }

    /** Whether a split has ended it. Any thread. */
    public boolean hasEnded() {
        return hasEnded;
    }

    private <T> Future<T> onLoop(Supplier<Future<T>> work) {
        Promise<T> done = Promise.promise();
        context.runOnContext(nothing -> work.get().onComplete(done));
        return done.future();
    }

    private void local(boolean now) {
        if (isLocal != now) {
            isLocal = now;
            onLocalChange.forEach(Runnable::run);
        }
    }

    private void begin(Replica own) {
        PartitionRun next = new PartitionRun(
                machine,
                own.settings(),
                new PartitionRun.Loops(new ContextLoop(context), own.raft(), own.reader(), own.history()),
                new PartitionRun.Lasting(
                        leadership,
                        gate,
                        ring,
                        watches,
                        wakeups,
                        own.observer(),
                        partition -> onCommit.accept(partition)),
                own.member());
        run = Optional.of(next);
        hasReplica = true;
        inherited.ifPresent(rows -> rows.passTo(next.partition()));
        inherited = Optional.empty();
        next.start();
    }

    /**
     * Restarts a failed partition from its log, then serves the requests still waiting. Any thread.
     */
    public void restart() {
        context.runOnContext(nothing -> end().onSuccess(ended -> beginAgain()));
    }

    private void beginAgain() {
        try {
            replica.filter(own -> !isStopping).ifPresent(this::begin);
        } catch (RuntimeException | Error e) {
            replica.orElseThrow().observer().failed(e);
        }
    }

    /** Finishes what is in flight and closes the log. */
    @Override
    public Future<?> stop() {
        isStopping = true;
        return end();
    }

    private Future<Void> end() {
        wakeups.stop();
        due.stop();
        return run.map(PartitionRun::end).orElse(Future.succeededFuture());
    }

    /** The reads of a partition that has ended pass at once, and find no rows. */
    private void barrier(Consumer<Boolean> onDone) {
        if (hasEnded) {
            onDone.accept(true);
        } else {
            consensus().confirm(staleness.noting(onDone));
        }
    }

    private Consensus consensus() {
        return run.orElseThrow().consensus();
    }

    /** Whether this node has a replica that may answer reads. Any thread. */
    public boolean isLocal() {
        return isLocal;
    }

    /** Adds a listener that runs on the partition's loop after {@link #isLocal} has changed. */
    public void onLocalChange(Runnable listener) {
        onLocalChange.add(listener);
    }

    /** The nodes with a voting replica, the leader first; may be stale or empty. Any thread. */
    public List<String> replicas() {
        return replicas;
    }

    /** Records the nodes with a voting replica. Any thread. */
    public void replicas(List<String> nodes) {
        replicas = nodes;
    }

    /** The partition's settings. */
    public PartitionSettings settings() {
        return settings;
    }

    /**
     * A read barrier: reports true once this replica has everything committed before the call, or
     * false if that cannot be confirmed in time. Any thread; answers on the partition's loop.
     */
    public void confirm(Consumer<Boolean> onDone) {
        Runnable ask = () -> consensus().confirm(staleness.noting(onDone));
        if (!hasReplica) {
            onDone.accept(false);
        } else if (!send(running -> ask.run())) {
            // A full mailbox must not make the replica stale.
            context.runOnContext(nothing -> ask.run());
        }
    }

    /**
     * Transfers leadership, if this node leads and the target is ready. Any thread.
     *
     * @param node the target; empty for the most up-to-date replica
     */
    public void handOver(Optional<String> node) {
        send(running -> {
            if (running.isInStep()) {
                vertx.setTimer(1, timer -> handOver(node));
            } else {
                consensus().handOver(node);
            }
        });
    }

    /**
     * Removes a stopped {@code node} from the replication group, if this node leads. Any thread;
     * reports on the partition's loop whether {@code node} is no longer a member.
     */
    public void remove(String node, Consumer<Boolean> onDone) {
        if (!send(running -> consensus().remove(node, onDone))) {
            onDone.accept(false);
        }
    }

    public Staleness staleness() {
        return staleness;
    }

    /** The leadership of the partition. Any thread. */
    public KnownLeader leadership() {
        return leadership;
    }

    /**
     * Calls {@code reader} on the partition's loop once the committed rows satisfy {@code
     * freshness}, or with empty on timeout. Runs {@code onFull} instead if a queue has no room. Any thread.
     */
    public void read(Freshness freshness, Consumer<Optional<Partition>> reader, Runnable onFull) {
        Consumer<Boolean> then = isFresh -> reader.accept(isFresh ? readable() : Optional.empty());
        if (!send(here -> gate.pass(here, freshness, then, onFull))) {
            onFull.run();
        }
    }

    /** The partition may have been started again while a read waited. */
    private Optional<Partition> readable() {
        return run.filter(one -> !hasEnded && one.isReadable())
                .map(PartitionRun::partition)
                .filter(Partition::isDivided);
    }

    /** Lets {@code adder} add tasks for the leader, on the loop of a started partition. Any thread. */
    public void schedule(Consumer<Wakeups> adder) {
        context.runOnContext(nothing -> adder.accept(wakeups));
    }

    /** Sets a callback that runs on the partition's loop after each commit, while this node leads. Any thread. */
    public void whenCommitted(Consumer<Partition> action) {
        onCommit = action;
    }

    /** The watchers of its committed rows; present once the partition has started. */
    public Watches watches() {
        return watches;
    }

    /** Queues a task for the replica; false if there is none or its mailbox is full. Any thread. */
    public boolean send(PartitionTask errand) {
        return hasReplica && (mailbox.offer(errand) || (errand.isUrgent() && mailbox.offerUrgent(errand)));
    }

    /** The newest frames, for streams. Any thread. */
    public FrameRing ring() {
        return ring;
    }
}

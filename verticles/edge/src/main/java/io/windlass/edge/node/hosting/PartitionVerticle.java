package io.windlass.edge.node.hosting;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Limits;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.PartitionObserver;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.RaftConsensus;
import io.windlass.kernel.raft.RaftSettings;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Owns one partition on its event loop; its Raft member, its snapshots and the reading of its log
 * have a worker thread each.
 */
public final class PartitionVerticle extends VerticleBase {
    private final NodeResources machine;
    private final PartitionSettings settings;
    private final PartitionObserver observer;
    private final BiFunction<PartitionPorts, RaftSettings, Consensus> member;
    private final LoopVerticle raft;
    private final LoopVerticle reader;
    private final LoopVerticle history;
    private final KnownLeader leadership;
    private ReadGate gate;
    private Watches watches;
    private Mailbox<PartitionTask> mailbox;
    private PartitionRun run;
    private volatile Consumer<Partition> onCommit = partition -> {};
    private boolean isStopping;

    /**
     * A partition that has not been deployed.
     *
     * @param raft the thread of its Raft member and log; deployed before and undeployed after this
     * @param reader the thread that reads and writes its snapshots; likewise
     * @param history the thread that reads its log back; likewise
     */
    public PartitionVerticle(
            NodeResources machine,
            LoopVerticle raft,
            LoopVerticle reader,
            LoopVerticle history,
            PartitionSettings settings,
            PartitionObserver observer) {
        this(machine, raft, reader, history, settings, observer, RaftConsensus::new);
    }

    /** Creates a partition with a custom consensus implementation, built by {@code member}. */
    public PartitionVerticle(
            NodeResources machine,
            LoopVerticle raft,
            LoopVerticle reader,
            LoopVerticle history,
            PartitionSettings settings,
            PartitionObserver observer,
            BiFunction<PartitionPorts, RaftSettings, Consensus> member) {
        super();
        this.machine = machine;
        this.raft = raft;
        this.reader = reader;
        this.history = history;
        this.settings = settings;
        this.observer = observer;
        this.member = member;
        this.leadership = new KnownLeader(settings.number(), machine.directory());
    }

    /** Begins recovery; the observer is notified when the partition is ready. */
    @Override
    public Future<?> start() {
        machine.pinning().bind();
        Loop loop = new ContextLoop(context);
        Limits limits = settings.limits();
        watches = new Watches(loop);
        gate =
                new ReadGate(
                        onDone -> run.consensus().confirm(onDone),
                        loop,
                        limits.lookups(),
                        limits.waitNanos());
        mailbox =
                new Mailbox<>(
                        loop,
                        limits.mailboxBytes(),
                        PartitionTask::bytes,
                        errand -> errand.run(run.partition()),
                        () -> run.partition().tick());
        begin();
        DueCommands due = new DueCommands(settings.features(), machine.clock());
        long period = TimeUnit.NANOSECONDS.toMillis(DueCommands.PERIOD_NANOS);
        vertx.setPeriodic(
                period,
                timer -> {
                    if (leadership.isHere()) {
                        due.submit(run.partition());
                        run.export();
                        onCommit.accept(run.partition());
                    }
                });
        return Future.succeededFuture();
    }

    private void begin() {
        run =
                new PartitionRun(
                        machine,
                        settings,
                        new PartitionRun.Loops(
                                new ContextLoop(context),
                                raft.loop(),
                                reader.loop(),
                                history.loop()),
                        new PartitionRun.Lasting(
                                leadership,
                                gate,
                                watches,
                                observer,
                                partition -> onCommit.accept(partition)),
                        member);
        run.start();
    }

    /**
     * Restarts a failed partition from its log, then serves the requests still waiting. Any thread.
     */
    public void restart() {
        context.runOnContext(
                nothing ->
                        run.end()
                                .onSuccess(
                                        ended -> {
                                            if (!isStopping) {
                                                beginAgain();
                                            }
                                        }));
    }

    private void beginAgain() {
        try {
            begin();
        } catch (RuntimeException | Error e) {
            observer.failed(e);
        }
    }

    /** Finishes what is in flight and closes the log. */
    @Override
    public Future<?> stop() {
        isStopping = true;
        return run.end();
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
        if (!send(running -> run.consensus().confirm(onDone))) {
            onDone.accept(false);
        }
    }

    /**
     * Transfers leadership, if this node leads and the target is ready. Any thread.
     *
     * @param node the target; empty for the most up-to-date replica
     */
    public void handOver(Optional<String> node) {
        send(running -> run.consensus().handOver(node));
    }

    /**
     * Removes a stopped {@code node} from the replication group, if this node leads. Any thread;
     * reports on the partition's loop whether {@code node} is no longer a member.
     */
    public void remove(String node, Consumer<Boolean> onDone) {
        if (!send(running -> run.consensus().remove(node, onDone))) {
            onDone.accept(false);
        }
    }

    /** The leadership of the partition. Any thread. */
    public KnownLeader leadership() {
        return leadership;
    }

    /**
     * Calls {@code reader} on the partition's loop once the committed rows satisfy {@code
     * freshness}, or with empty on timeout. Returns false if the mailbox is full. Any thread.
     */
    public boolean read(Freshness freshness, Consumer<Optional<Partition>> reader) {
        return send(
                here ->
                        gate.pass(
                                here,
                                freshness,
                                isFresh -> reader.accept(isFresh ? readable() : Optional.empty())));
    }

    /** The partition may have been started again while a read waited. */
    private Optional<Partition> readable() {
        return run.isReadable() ? Optional.of(run.partition()) : Optional.empty();
    }

    /**
     * Sets a callback that runs on the partition's loop after each commit and several times a
     * second, while this node leads. Any thread.
     */
    public void whenCommitted(Consumer<Partition> action) {
        onCommit = action;
    }

    /** The watchers of its committed rows; present once the partition has started. */
    public Watches watches() {
        return watches;
    }

    /** Queues a task for the partition's loop; returns false if the mailbox is full. Any thread. */
    public boolean send(PartitionTask errand) {
        return mailbox.offer(errand);
    }
}

package io.windlass.edge.node.hosting;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.kernel.export.ExportFeature;
import io.windlass.kernel.job.Wakeups;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.rule.Deadlines;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a partition from start to stop, which owns its Raft member, tables and open files. A
 * partition that failed starts again as a new run. Used on the partition's loop.
 */
final class PartitionRun {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionRun.class);

    private final RunLoop partitionLoop;
    private final RunLoop raftLoop;
    private final RunLoop readerLoop;
    private final RunLoop historyLoop;
    private final LogReader log;
    private final WatchedConsensus consensus;
    private final List<Exporter> exporters;
    private final Partition partition;
    private final Optional<LoopWatchdog> watchdog;
    private final Promise<Void> over = Promise.promise();
    private boolean isEnding;
    private boolean isHangLogged;

    /**
     * The loops of a partition.
     *
     * @param partition runs the partition
     * @param raft runs its Raft member and writes its log
     * @param reader reads and writes its snapshots
     * @param history reads its log back
     */
    record Loops(Loop partition, Loop raft, Loop reader, Loop history) {}

    /**
     * The parts of a partition that outlive a run.
     *
     * @param leadership tracks the leader
     * @param gate lets reads wait for commits
     * @param watches the watchers of committed rows
     * @param observer receives the partition's notifications
     * @param onCommit called after each commit while this node leads
     */
    record Lasting(
            KnownLeader leadership,
            ReadGate gate,
            FrameRing ring,
            Watches watches,
            Wakeups wakeups,
            PartitionObserver observer,
            Consumer<Partition> onCommit) {}

    /** A run that has not started; {@code member} makes its member of the replication group. */
    PartitionRun(
            NodeResources machine,
            PartitionSettings settings,
            Loops loops,
            Lasting lasting,
            BiFunction<PartitionPorts, RaftSettings, Consensus> member) {
        partitionLoop = new RunLoop(loops.partition(), this::fail);
        raftLoop = new RunLoop(loops.raft(), this::failThere);
        readerLoop = new RunLoop(loops.reader(), this::failThere);
        historyLoop = new RunLoop(loops.history(), this::failThere);
        PartitionPorts world = new PartitionPorts(
                machine.disk(),
                machine.clock(),
                machine.entropy(),
                partitionLoop,
                raftLoop,
                readerLoop,
                historyLoop,
                machine.links().apply(settings.number()));
        log = new LogReader(machine.disk(), settings.raft().log());
        consensus = new WatchedConsensus(
                member.apply(world, settings.raft()),
                settings.raft().nodes().size() == 1,
                lasting.leadership(),
                lasting.gate(),
                lasting.ring(),
                () -> lasting.ring().recovered(partition()),
                () -> committed(lasting),
                () -> lasting.wakeups().lead(partition()));
        exporters = exporters(machine, settings, lasting.leadership());
        partition = new Partition(
                settings.number(), settings.features(), world, consensus, log, settings.limits(), lasting.observer());
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(world.link().timeoutMillis());
        watchdog = Optional.of(new LoopWatchdog(partitionLoop, raftLoop, timeoutNanos, () -> leave(settings, lasting)))
                .filter(any -> !consensus.isAlone());
    }

    /** Called on the Raft loop while the partition's loop hangs. */
    private void leave(PartitionSettings settings, Lasting lasting) {
        if (!isHangLogged && lasting.leadership().isHere()) {
            isHangLogged = true;
            LOG.warn("partition {} hands over the lead, because its event loop hangs", settings.number());
        }
        consensus.handOver(Optional.empty());
    }

    private List<Exporter> exporters(NodeResources machine, PartitionSettings settings, KnownLeader leadership) {
        if (!settings.features().contains(ExportFeature.ONLY)) {
            return List.of();
        }
        return machine.sinks().apply(settings.number()).stream()
                .map(sink -> new Exporter(sink, partitionLoop, leadership))
                .toList();
    }

    /** Begins recovery. */
    void start() {
        partition.start();
        watchdog.ifPresent(LoopWatchdog::start);
    }

    Partition partition() {
        return partition;
    }

    Consensus consensus() {
        return consensus;
    }

    /** Whether its committed rows may be read: it has recovered, and has not stopped. */
    boolean isReadable() {
        return consensus.isRecovered();
    }

    /** Exports, and keeps checking the position of each sink, since an outside system can lose data. */
    void export(Deadlines deadlines) {
        export();
        if (!exporters.isEmpty()) {
            deadlines.again();
        }
    }

    private void export() {
        exporters.forEach(exporter -> exporter.look(partition));
    }

    /**
     * Finishes the work in flight (a failed partition has none) and closes the files. Completes on
     * the partition's loop.
     */
    Future<Void> end() {
        if (!isEnding) {
            isEnding = true;
            exporters.forEach(Exporter::end);
            partition.stop(() -> readerLoop.execute(() -> {
                closeLog();
                raftLoop.execute(() -> partitionLoop.execute(this::ended));
            }));
        }
        return over.future();
    }

    private void committed(Lasting lasting) {
        lasting.watches().committed(partition);
        export();
        if (lasting.leadership().isHere()) {
            lasting.wakeups().committed();
            lasting.onCommit().accept(partition);
        }
    }

    private void failThere(Throwable bug) {
        partitionLoop.execute(() -> fail(bug));
    }

    private void fail(Throwable bug) {
        consensus.stop();
        partition.failed(bug);
    }

    private void closeLog() {
        try {
            log.close();
        } catch (IOException e) {
            LOG.warn("a log that was read could not be closed: {}", e.toString());
        }
    }

    private void ended() {
        partitionLoop.end();
        raftLoop.end();
        readerLoop.end();
        historyLoop.end();
        over.complete();
    }
}

package io.windlass.server.replica;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.edge.listener.StackTraces;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.partition.node.Headroom;
import io.windlass.kernel.raft.DivergedException;
import io.windlass.kernel.raft.ReplicaRemovedException;
import io.windlass.kernel.raft.transfer.FilesReplacedException;
import io.windlass.kernel.rule.Moment;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Observes one partition: recovery progress, meters, readiness and failures. */
public final class PartitionWatch extends FileNews {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionWatch.class);

    private final String node;

    private final NodeService service;
    private final PartitionMeters meters;
    private final ProgressBar progress;

    private final StackTraces traces = new StackTraces(LOG);
    private final Restarts restarts = new Restarts();
    private final Promise<Void> decided = Promise.promise();
    private final Promise<Void> failed = Promise.promise();
    private final Promise<Void> removed = Promise.promise();
    private Consumer<Duration> onStopped = pause -> {};
    private Runnable onBack = () -> {};
    private Optional<PartitionFailure> lastFailure = Optional.empty();
    private long replayFromNanos = System.nanoTime();
    private final LeaderNews leaders;
    private volatile ReplicaStatus standing;
    private volatile Optional<Throwable> damage = Optional.empty();
    private volatile boolean awaitsRepair;
    private volatile long tableBytes;
    private volatile long lastingBytes;
    private volatile Headroom headroom;

    public PartitionWatch(String node, int partition, NodeService service, PartitionMeters meters) {
        super(partition);
        this.node = node;

        this.leaders = new LeaderNews(partition);
        this.standing = ReplicaStatus.atStart(partition);
        this.service = service;
        this.meters = meters;
        this.headroom = Headroom.AMPLE;
        this.progress = ProgressBar.onTerminal(System.err);

        meters.watch(this::standing);
    }

    /** The status of this replica. Any thread. */
    public ReplicaStatus standing() {
        return standing;
    }

    /** Completes when the partition first has a leader, on any node. */
    Future<Void> decided() {
        return decided.future();
    }

    /** Completes when it fails for the first time and is going to be started again. */
    public Future<Void> failedOnce() {
        return failed.future();
    }

    /** Completes when the replica has stopped for good: its group has let it go, or it is to be rebuilt. */
    Future<Void> removed() {
        return removed.future();
    }

    /** Removes the meters of a replica that has ended for good. */
    void close() {
        memory(0, 0);
        meters.close();
    }

    /** Sets the callback that schedules a restart; it runs on the partition's loop. */
    void whenStopped(Consumer<Duration> restart) {
        onStopped = restart;
    }

    /** Sets the callback for when a failed replica has recovered and knows a leader again. */
    public void whenBack(Runnable action) {
        onBack = action;
    }

    /** The memory that the partition's tables hold, in bytes. Any thread. */
    public long tableBytes() {
        return tableBytes;
    }

    /** The same without the rows that can be evicted to files. */
    public long lastingBytes() {
        return lastingBytes;
    }

    /** The room that the partition has left. Any thread. */
    public Headroom headroom() {
        return headroom;
    }

    @Override
    public void restored(long sequence, long bytes, long nanos) {
        beginReplay();
        LOG.info(
                "partition {} loaded the snapshot at {}:{}, {} bytes in {} s",
                partition,
                partition,
                sequence,
                bytes,
                seconds(nanos));
    }

    @Override
    public void snapshotMade(long sequence, long bytes, long nanos) {
        meters.snapshotMade(nanos);
        LOG.info(
                "partition {} made a snapshot at {}:{}, {} bytes in {} s",
                partition,
                partition,
                sequence,
                bytes,
                seconds(nanos));
    }

    @Override
    public void snapshotFailed(long sequence, Exception why) {
        meters.snapshotFailed();
        LOG.warn(
                "partition {} continues without its snapshot at {}:{}, no" + " data is lost: {}",
                partition,
                partition,
                sequence,
                why.toString());
    }

    @Override
    public void logEnded(long sequence, long bytes) {
        meters.logEnded(sequence, bytes);
        if (bytes > 0) {
            LOG.info(
                    "partition {} deleted the events before {}:{} by retention, {} bytes",
                    partition,
                    partition,
                    sequence,
                    bytes);
        }
    }

    @Override
    public void filesChecked(int damaged) {
        awaitsRepair = damaged > 0;
        meters.damagedFiles(damaged);
    }

    /** To be called once a second: logs if the partition has had no leader for long. */
    void look() {
        boolean isLed = standing.leader().isPresent() || standing.isNew() || !standing.isRunning();
        leaders.look(isLed).ifPresent(LOG::warn);
        meters.utilization().measure();
    }

    double loopShare() {
        return meters.utilization().loopShare();
    }

    /** Registers the replica lag gauge. */
    void show(ReplicaLag lag) {
        meters.watchLag(lag);
    }

    @Override
    public void memory(long bytes, long lasting) {
        tableBytes = bytes;
        lastingBytes = lasting;
        meters.memory(bytes, lasting);
    }

    @Override
    public void rows(String table, long count) {
        meters.rows(table, count);
    }

    @Override
    public void headroom(Headroom now) {
        RoomNews.log(partition, headroom, now);
        headroom = now;
        meters.room(now.diskShortage(Priority.LEDGER).isEmpty());
    }

    @Override
    public void recovering(long index, long commitIndex) {
        if (standing.isStopped()) {
            beginReplay();
        }
        progress.show("partition " + partition, index, commitIndex);
    }

    private void beginReplay() {
        replayFromNanos = System.nanoTime();
        standing = standing.recovering();
    }

    @Override
    public void recovered(long frames, long replayed) {
        meters.utilization().watchLoop();
        restarts.recovered(System.nanoTime());
        long nanos = System.nanoTime() - replayFromNanos;
        LOG.info(
                "partition {} replayed {} frames with {} events in {} s ({} events/s)",
                partition,
                frames,
                replayed,
                seconds(nanos),
                Math.round(replayed * 1e9 / nanos));
    }

    @Override
    public void reached(int term, Moment newest, long digest) {
        standing = standing.reached(term, newest.sequence(), digest);
        meters.reached(newest.timeNanos());
    }

    @Override
    public void ready() {
        boolean isBack = standing.hasFailed();
        standing = standing.leading(node);
        leaders.leads(node);
        LOG.info("partition {} elected this node leader in term {}", partition, standing.term());
        known(isBack);
    }

    @Override
    public void following(Optional<String> leader) {
        boolean isNews = leader.isPresent() && !leader.equals(standing.leader());
        boolean isBack = standing.hasFailed();
        standing = standing.following(leader);
        if (isNews) {
            leaders.leads(leader.get()).ifPresent(LOG::info);
            known(isBack);
        }
    }

    /** Called when a leader becomes known. */
    private void known(boolean isBack) {
        decided.tryComplete();
        if (isBack) {
            restarts.cured();
            onBack.run();
        }
    }

    @Override
    public void published(SharedTable table) {
        service.published(partition, table);
    }

    @Override
    public void formatInUse(int format) {
        service.format().reached(format);
    }

    @Override
    public int clusterFormat() {
        return service.format().inUse();
    }

    @Override
    public void counted(int type, int count) {
        meters.counted(type, count);
    }

    @Override
    public void counted(String businessEvent, int count) {
        meters.counted(businessEvent, count);
    }

    @Override
    public void committed(int count, long nanos) {
        meters.committed(nanos);
    }

    @Override
    public void logCut() {
        meters.logCut();
    }

    @Override
    public void synced(long written, long nanos) {
        meters.synced(written, nanos);
    }

    @Override
    public void requestFailed(Throwable cause) {
        meters.requestFailed();
        traces.add("partition " + partition + " could not serve a request because of a bug", cause);
    }

    @Override
    public void damaged(IOException cause) {
        traces.add("partition " + partition + " refuses requests that need an unreadable file", cause);

        if (PartitionFailure.of(cause).isOfDisk()) {
            damage = Optional.of(cause);
        }
    }

    /** The damage that a request has met since the replica started. Any thread. */
    Optional<Throwable> damage() {
        return damage;
    }

    /** Whether a request or the scrub has met damage that is not repaired. Any thread. */
    boolean isDamaged() {
        return awaitsRepair || damage.isPresent();
    }

    /** Ends a stopped replica for good if only a copy from other nodes can cure it. */
    boolean discardIfBroken() {
        return restarts.isBroken() && removed.tryComplete();
    }

    /** Quarantines a diverged replica for inspection; any other failure restarts the partition. */
    @Override
    public void failed(Throwable cause) {
        memory(0, 0);
        boolean isDamaged = damage.filter(cause::equals).isPresent();
        damage = Optional.empty();
        if (cause instanceof ReplicaRemovedException) {
            removed.tryComplete();
            return;
        }
        if (cause instanceof DivergedException) {
            standing = standing.quarantined();
            LOG.error(
                    "partition {} is quarantined at {}:{}: {}. If most nodes say so, empty nothing: stop the others"
                            + " and restart these. Else keep a copy of its files, and start with an empty directory",
                    partition,
                    partition,
                    standing.sequence(),
                    cause.getMessage());
            return;
        }
        if (cause instanceof FilesReplacedException) {
            standing = standing.stopped(cause.getMessage());
            LOG.info("partition {} is restarting: {}", partition, cause.getMessage());
            restarts.cured();
            onStopped.accept(Restarts.PAUSE);
            return;
        }
        PartitionFailure failure = PartitionFailure.of(cause);
        standing = standing.stopped(failure.words());
        Duration pause = restarts.failed(System.nanoTime(), failure, isDamaged || failure.isDamage());
        tell(failure, pause);
        meters.failed();
        failed.tryComplete();
        onStopped.accept(pause);
    }

    /** Logs a failure, omitting the stack trace if it repeats the previous one. */
    private void tell(PartitionFailure failure, Duration pause) {
        if (lastFailure.filter(failure::isLike).isPresent()) {
            LOG.error(
                    "partition {} stopped again for the same reason, restarting in {} s: {}",
                    partition,
                    pause.toSeconds(),
                    failure.words());
        } else {
            LOG.error(
                    "partition {} stopped, restarting from its log in {} s: {}",
                    partition,
                    pause.toSeconds(),
                    failure.words(),
                    failure.cause());
            if (restarts.isBroken()) {
                LOG.warn("a cluster rebuilds this replica once most others are sound. If most cannot start,"
                        + " stop all nodes, back up a sound one, and restore that: it may lack the last writes");
            }
        }
        lastFailure = Optional.of(failure);
    }
}

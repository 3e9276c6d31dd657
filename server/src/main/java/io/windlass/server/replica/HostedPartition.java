package io.windlass.server.replica;

import io.micrometer.core.instrument.Counter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.PartitionSettings;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.placement.ClusterView;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** One replica, from its start until it stops or moves to another node. */
public final class HostedPartition {
    private static final long AGAIN_MILLIS = 50;
    private static final long LOOK_MILLIS = 5;

    /** The timeout of a leadership transfer. */
    private static final long HAND_OVER_MILLIS = 2_000;

    private final Vertx vertx;

    private final ReplicaThreads.Assigned threads;
    private final Counter stalls;
    private final PartitionVerticle partition;
    private final PartitionWatch watch;
    private final PreferredLeader preference;
    private final PartitionSettings settings;

    private final ReplicaLag lag = new ReplicaLag();
    private final LeadLoad load = new LeadLoad();
    private volatile boolean hasEnded;

    /** Creates a replica of {@code partition} without deploying it. */
    public HostedPartition(
            Vertx vertx,
            PartitionVerticle partition,
            PartitionSettings settings,
            ReplicaThreads.Assigned threads,
            Counter stalls,
            PartitionWatch watch,
            PreferredLeader preference) {
        this.vertx = vertx;
        this.threads = threads;
        this.stalls = stalls;
        this.partition = partition;
        this.settings = settings;
        this.watch = watch;
        this.preference = preference;
    }

    /**
     * Restarts the replica after each failure, or ends a broken one if {@code canRebuild}. The timer is on the
     * partition's loop, so undeploying cancels it.
     */
    void whenStopped(Runnable action, BooleanSupplier canRebuild) {
        watch.whenStopped(pause -> {
            action.run();
            vertx.setTimer(pause.toMillis(), timer -> {
                if (!canRebuild.getAsBoolean() || !watch.discardIfBroken()) {
                    partition.restart();
                }
            });
        });
    }

    /** Takes a replica out of service if a request has met damage: first its lead, with the next call the rest. */
    void stopIfDamaged() {
        watch.damage().ifPresent(cause -> {
            if (watch.standing().isLeading()) {
                partition.handOver(Optional.empty());
            } else {
                partition.send(running -> running.giveUp(cause));
            }
        });
    }

    public PartitionWatch watch() {
        return watch;
    }

    /** Begins recovery. */
    Future<Void> deploy() {
        watch.show(lag);
        return partition.attach(new PartitionVerticle.Replica(
                threads.raft(), threads.reader(), threads.history(), settings, watch, threads.raft()::member));
    }

    /** Completes when the partition has a leader and this replica has caught up. */
    Future<Void> ready() {
        Promise<Void> caughtUp = Promise.promise();
        return watch.decided()
                .compose(done -> {
                    catchUp(caughtUp);
                    return caughtUp.future();
                })
                .onSuccess(done -> threads.raft().stalls().add(stalls));
    }

    /**
     * Transfers leadership if this node leads; completes when another node leads, or on timeout.
     */
    public Future<Void> handOver() {
        if (!watch.standing().isLeading()) {
            return Future.succeededFuture();
        }
        partition.handOver(Optional.empty());
        Promise<Void> over = Promise.promise();
        long end = System.nanoTime() + HAND_OVER_MILLIS * 1_000_000;
        vertx.setPeriodic(LOOK_MILLIS, timer -> {
            if (watch.standing().isElsewhere() || System.nanoTime() - end > 0) {
                vertx.cancelTimer(timer);
                over.tryComplete();
            }
        });
        return over.future();
    }

    /**
     * Removes {@code node} from the group if this node leads; completes with whether it is removed.
     */
    public Future<Boolean> remove(String node) {
        Promise<Boolean> out = Promise.promise();
        partition.remove(node, out::complete);
        return out.future();
    }

    /** Call once a second: measures replica lag and hands leadership to the preferred node. */
    void share(ClusterView view) {
        watch.look();
        settings.raft().placement().damaged(watch.isDamaged());
        settings.raft().placement().busy(load.look(watch.standing().isLeading(), watch.loopShare()));
        if (watch.standing().role() != ReplicaStatus.Role.RECOVERING && partition.isLocal()) {
            lag.measure(partition);
        }
        preference.look(watch.standing(), view).ifPresent(node -> partition.handOver(Optional.of(node)));
    }

    /** Ends a replica that has moved away; completes when none of its threads touches a file. */
    Future<Void> end() {
        hasEnded = true;
        threads.raft().stalls().remove(stalls);
        return partition
                .detach()
                .compose(done ->
                        Future.all(threads.reader().close(), threads.history().close()))
                .onSuccess(done -> watch.close())
                .mapEmpty();
    }

    private void catchUp(Promise<Void> caughtUp) {
        partition.confirm(isAllHere -> {
            if (isAllHere && partition.isDivided()) {
                caughtUp.complete();
            } else if (!hasEnded) {
                vertx.setTimer(AGAIN_MILLIS, timer -> catchUp(caughtUp));
            }
        });
    }
}

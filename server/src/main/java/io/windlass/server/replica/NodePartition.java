package io.windlass.server.replica;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.edge.node.hosting.Directory;
import io.windlass.edge.node.hosting.ParentRows;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.placement.Assignment;
import io.windlass.kernel.placement.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition on this node, with or without a replica. Changed on the loop of the node's
 * partitions, read on any thread.
 *
 * <p>A replica that has stopped stands aside until it has caught up again: other nodes answer in its place. A damaged
 * one is deleted like one that has moved, and the placement starts an empty one, which joins as a new member.
 */
public final class NodePartition {
    private static final Logger LOG = LoggerFactory.getLogger(NodePartition.class);

    private final Context context;
    private final PartitionVerticle verticle;
    private final Directory directory;
    private final String node;
    private final int number;
    private volatile Optional<HostedPartition> replica = Optional.empty();
    private volatile ClusterView view = ClusterView.EMPTY;
    private Optional<String> deployment = Optional.empty();
    private boolean hasCaughtUp;
    private boolean isCatchingUp;
    private volatile boolean isRetired;
    private volatile boolean isRebuilt;

    /** The newest deployment, start or end of a replica, which {@link #undeploy} waits for. */
    private Future<Void> changing = Future.succeededFuture();

    /** The partition as its group sees it; the first state that applies. */
    public enum State {
        /** Its replica here has caught up, or it has a leader and does not need this node. */
        SERVED,
        /** Its replica here has failed at least once. */
        FAILED,
        /** It is placed, and no node reports that it leads. */
        LEADERLESS,
        /** It waits for its replica here, or for its placement. */
        STARTING
    }

    /** The part that the placement gives this node. */
    private enum Role {
        /** The partition has no placement. */
        UNPLACED,
        /** The node is assigned, and it votes or the partition is short of voters. */
        VOTER,
        /** The node is not assigned, or it still copies the replica of a voter. */
        BYSTANDER
    }

    /**
     * @param context the loop of the node's partitions
     */
    public NodePartition(Context context, PartitionVerticle verticle, Directory directory) {
        this.directory = directory;
        this.context = context;
        this.verticle = verticle;
        this.node = verticle.settings().raft().node();
        this.number = verticle.settings().number();
    }

    public PartitionVerticle verticle() {
        return verticle;
    }

    public Optional<HostedPartition> replica() {
        return replica;
    }

    /** Deploys the partition without a replica. */
    public Future<Void> deploy(UnaryOperator<Deployable> host) {
        changing = context.owner()
                .deployVerticle(host.apply(verticle))
                .andThen(id -> deployment = Optional.ofNullable(id.result()))
                .mapEmpty();
        return changing;
    }

    /** Passes the reported leader and replicas on to the routing. */
    public void follow(ClusterView now) {
        view = now;
        if (now.isPlaced()) {
            long version = now.placement().version();
            if (now.leader(number).equals(Optional.of(node))) {
                now.placement()
                        .of(number)
                        .ifPresent(place -> directory.announce(number, now.term(number), version, place.nodes()));
            }
            verticle.replicas(now.replicas(number));
        }
        // A replica that hangs in a sync hears of no election.
        boolean isNewer =
                standing().filter(own -> own.term() < now.term(number)).isPresent();
        boolean isNeeded = now.isPlaced() || isNewer || isAside();
        verticle.leadership().reported(now.leader(number).filter(leader -> isNeeded && !leader.equals(node)), isNewer);
    }

    /**
     * Starts a replica.
     *
     * @param onChange runs when it has caught up or has failed for the first time
     * @return completes when it has moved to another node and its files are closed
     */
    public Future<Void> start(HostedPartition own, Runnable onChange) {
        replica = Optional.of(own);
        hasCaughtUp = false;
        isCatchingUp = false;
        own.whenStopped(
                () -> {
                    verticle.standAside(own.watch().standing().trouble());
                    context.runOnContext(nothing -> {
                        follow(view);
                        serveWhenReady(own, onChange);
                    });
                },
                () -> view.canRebuild(number, node));
        changing = own.deploy()
                .compose(done -> view.isPlaced() || isAside() ? Future.succeededFuture() : verticle.serve());
        home(own.watch().failedOnce()).onSuccess(done -> onChange.run());
        serveWhenReady(own, onChange);
        return changing.compose(done -> home(own.watch().removed())).compose(done -> {
            if (isRetired) {
                return changing;
            }
            isRebuilt = own.watch().standing().isStopped();
            if (isRebuilt) {
                LOG.warn("partition {} is deleted here, and rebuilt from the other nodes", number);
            } else {
                LOG.info("partition {} has moved to other nodes, and is deleted here", number);
            }
            replica = Optional.empty();
            hasCaughtUp = false;
            changing = home(own.end());
            return changing;
        });
    }

    private void serveWhenReady(HostedPartition own, Runnable onChange) {
        if (!isCatchingUp) {
            isCatchingUp = true;
            home(changing.compose(done -> own.ready()).compose(done -> verticle.serve()))
                    .onSuccess(done -> {
                        isCatchingUp = false;
                        hasCaughtUp = true;
                        onChange.run();
                        if (isAside() && replica.equals(Optional.of(own))) {
                            serveWhenReady(own, onChange);
                        }
                    });
        }
    }

    private boolean isAside() {
        return verticle.failure().isPresent();
    }

    public State state() {
        boolean isRelayed = (view.isPlaced() && role() != Role.VOTER) || (hasFailed() && !verticle.isLocal());
        if (hasCaughtUp || (isRelayed && view.lead(number).isPresent())) {
            return State.SERVED;
        }
        if (hasFailed()) {
            return State.FAILED;
        }
        return role() != Role.UNPLACED && view.leader(number).isEmpty() ? State.LEADERLESS : State.STARTING;
    }

    private Role role() {
        List<String> voters = view.replicas(number);
        return view.placement()
                .of(number)
                .map(Assignment::nodes)
                .map(assigned -> assigned.contains(node) && (voters.contains(node) || voters.size() < assigned.size())
                        ? Role.VOTER
                        : Role.BYSTANDER)
                .orElse(Role.UNPLACED);
    }

    /** Whether the partition is placed and founded, and neither the reports nor the replica here name a leader. */
    private boolean hasLostLeader() {
        return view.placement().of(number).filter(place -> !place.isFounding()).isPresent()
                && !verticle.leadership().isHere()
                && view.leader(number).isEmpty()
                && standing().flatMap(ReplicaStatus::leader).isEmpty();
    }

    /** Whether its replica here has failed at least once. */
    private boolean hasFailed() {
        return isRebuilt
                || replica.filter(own -> own.watch().failedOnce().isComplete()).isPresent();
    }

    /**
     * The reason why partitions make their node unready; failures come first. All nodes miss the
     * leader of a placed partition alike, so that counts only when most have none: then the node is
     * cut off, or the cluster is down.
     */
    public static Optional<String> trouble(List<NodePartition> all) {
        List<NodePartition> leaderless =
                all.stream().filter(NodePartition::hasLostLeader).toList();
        return Stream.concat(all.stream().filter(NodePartition::hasFailed), all.stream())
                .flatMap(partition -> partition.trouble().stream())
                .findFirst()
                .or(() -> leaderless.size() > all.size() / 2
                        ? Optional.of(
                                ReplicaStatus.atStart(leaderless.get(0).number).trouble())
                        : Optional.empty())
                .or(() -> all.stream()
                        .filter(one -> one.verticle.isLocal()
                                && one.verticle.staleness().isCutOff())
                        .map(one -> "partition " + one.number + " is out of sync here: check the disk and the network")
                        .findFirst());
    }

    /** A replica that moves in is no trouble. */
    private Optional<String> trouble() {
        return standing()
                .filter(own -> switch (role()) {
                    case UNPLACED -> own.isInTrouble();
                    case VOTER -> !own.isRunning();
                    case BYSTANDER -> !own.isRunning() && verticle.isLocal();
                })
                .map(ReplicaStatus::trouble)
                .or(() -> verticle.failure().filter(any -> role() != Role.BYSTANDER && !verticle.isLocal()));
    }

    private Optional<ReplicaStatus> standing() {
        return replica.map(own -> own.watch().standing());
    }

    /** Call once a second. */
    public void share(int leaderTimeoutMillis) {
        // An only replica misses nothing, and one that still starts serves nobody.
        if (!verticle.hasPeers() || (verticle.isLocal() && !hasCaughtUp)) {
            verticle.staleness().confirm();
        }
        verticle.staleness().tick(leaderTimeoutMillis, view.isDown(number));
        if (verticle.staleness().isStale()) {
            verticle.send(verticle.watches()::committed);
        }
        replica.filter(own -> own.watch().damage().isPresent() && view.worksWithout(number, node))
                .ifPresent(HostedPartition::stopIfDamaged);
        replica.ifPresent(own -> own.share(view));
    }

    /**
     * Ends the partition in a split; completes when the files of its replica are closed, and its last rows are told.
     */
    public Future<Void> retire(Consumer<ParentRows> onRows) {
        isRetired = true;
        changing = home(changing.transform(any -> {
            Future<Void> ended = replica.map(HostedPartition::end).orElseGet(Future::succeededFuture);
            replica = Optional.empty();
            return verticle.retire(ended)
                    .map(rows -> {
                        rows.ifPresent(onRows);
                        return rows;
                    })
                    .mapEmpty();
        }));
        return changing;
    }

    /** Finishes what is in flight and closes the log. */
    public Future<Void> undeploy() {
        return changing.transform(
                any -> deployment.map(context.owner()::undeploy).orElseGet(Future::succeededFuture));
    }

    private Future<Void> home(Future<Void> future) {
        Promise<Void> here = Promise.promise();
        future.onComplete(result -> context.runOnContext(nothing -> here.handle(result)));
        return here.future();
    }
}

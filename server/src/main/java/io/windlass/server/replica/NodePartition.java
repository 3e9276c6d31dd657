package io.windlass.server.replica;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.edge.node.hosting.Directory;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.placement.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition on this node, with or without a replica. Changed on the loop of the node's
 * partitions, read on any thread.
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
    private Future<Void> changing = Future.succeededFuture();
    private Future<String> deployed = Future.failedFuture("it has not been deployed");
    private boolean isReady;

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
    public Future<String> deploy() {
        deployed = context.owner().deployVerticle(verticle);
        return deployed;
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
            verticle.replicas(directory
                    .replicas(number, version)
                    .filter(any -> now.leader(number).isEmpty())
                    .orElse(now.replicas(number)));
            verticle.leadership().reported(now.leader(number).filter(leader -> !leader.equals(node)));
        }
    }

    /**
     * Starts a replica.
     *
     * @param onChange runs when it has caught up or has failed for the first time
     * @return completes when it has moved to another node and its files are closed
     */
    public Future<Void> start(HostedPartition own, Runnable onChange) {
        replica = Optional.of(own);
        isReady = false;
        changing = own.deploy().compose(done -> view.isPlaced() ? Future.succeededFuture() : verticle.serve());
        home(own.watch().failedOnce()).onSuccess(done -> onChange.run());
        home(changing.compose(done -> own.ready()).compose(done -> verticle.serve()))
                .onSuccess(done -> {
                    isReady = true;
                    onChange.run();
                });
        return changing.compose(done -> home(own.watch().removed())).compose(done -> {
            LOG.info("partition {} has moved to other nodes, and is deleted here", number);
            replica = Optional.empty();
            isReady = false;
            changing = home(own.end());
            return changing;
        });
    }

    /** Whether requests are decided, and the partition does not wait for this node's replica. */
    public boolean isServed() {
        return isReady || (view.lead(number).isPresent() && view.isPlaced() && !isNeeded());
    }

    /** Whether its replica here has failed at least once. */
    public boolean hasFailed() {
        return replica.filter(own -> own.watch().failedOnce().isComplete()).isPresent();
    }

    /** Whether the partition is placed, and no node says that it leads. */
    public boolean isLeaderless() {
        return view.placement().of(number).isPresent() && view.leader(number).isEmpty();
    }

    /**
     * The reason why partitions make their node unready; failures come first. All nodes miss the
     * leader of a placed partition alike, so that counts only when most have none: then the node is
     * cut off, or the cluster is down.
     */
    public static Optional<String> trouble(List<NodePartition> all) {
        List<NodePartition> unled = all.stream().filter(NodePartition::isUnled).toList();
        return Stream.concat(all.stream().filter(NodePartition::hasFailed), all.stream())
                .flatMap(partition -> partition.trouble().stream())
                .findFirst()
                .or(() -> unled.size() > all.size() / 2
                        ? Optional.of(ReplicaStatus.atStart(unled.get(0).number).trouble())
                        : Optional.empty());
    }

    /** A replica that moves in is no trouble. */
    private Optional<String> trouble() {
        boolean isPlaced = view.placement().of(number).isPresent();
        return standing()
                .filter(own -> isPlaced ? !own.isRunning() && (verticle.isLocal() || isNeeded()) : own.isInTrouble())
                .map(ReplicaStatus::trouble);
    }

    /** Whether the partition is placed and founded, and this node knows no leader in any way. */
    private boolean isUnled() {
        return view.placement().of(number).filter(place -> !place.isFounding()).isPresent()
                && !verticle.leadership().isHere()
                && view.leader(number).isEmpty()
                && standing().flatMap(ReplicaStatus::leader).isEmpty();
    }

    private Optional<ReplicaStatus> standing() {
        return replica.map(own -> own.watch().standing());
    }

    /** Call once a second. */
    public void share() {
        replica.ifPresent(own -> own.share(
                view.placement().of(number).map(place -> place.target().get(0))));
    }

    /** Finishes what is in flight and closes the log. */
    public Future<Void> undeploy() {
        return changing.transform(any -> deployed)
                .transform(id -> id.succeeded() ? context.owner().undeploy(id.result()) : Future.succeededFuture());
    }

    /**
     * Whether this node is wanted, and votes or fills a gap; false while it takes over a replica.
     */
    private boolean isNeeded() {
        List<String> voters = view.replicas(number);
        return view.placement()
                .of(number)
                .filter(place -> place.nodes().contains(node))
                .filter(place ->
                        voters.contains(node) || voters.size() < place.nodes().size())
                .isPresent();
    }

    private Future<Void> home(Future<Void> future) {
        Promise<Void> here = Promise.promise();
        future.onComplete(result -> context.runOnContext(nothing -> here.handle(result)));
        return here.future();
    }
}

package io.windlass.server.partitions;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.partition.node.Headroom;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.replica.HostedPartition;
import io.windlass.server.replica.NodePartition;
import io.windlass.server.replica.ReplicaStatus;
import io.windlass.server.replica.ReplicaThreads;
import io.windlass.server.replica.Restarts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions of a node, by group. A group is founded by its first write, here or on
 * another node.
 */
public final class NodePartitions {
    private static final Logger LOG = LoggerFactory.getLogger(NodePartitions.class);
    private static final long SHARE_MILLIS = 1_000;

    private final Vertx vertx;

    /** Belongs to no verticle, because undeploying one also undeploys its children. */
    private final Context context;

    private final NodeConfig config;
    private final GroupCounts counts;
    private final NodeService service;
    private final Replicas maker;
    private final ReplicaThreads threads;
    private final Map<GroupKind, Future<Void>> founded = new ConcurrentHashMap<>();
    private final NodePlacement placement;
    private final GroupForks forks;
    private final Map<Integer, NodePartition> all = new ConcurrentSkipListMap<>();
    private final OpenGroups openings;
    private final SplitAdviser adviser;
    private final Restarts foundings = new Restarts();
    private volatile long sharing = -1;
    private volatile boolean isComplete;
    private volatile boolean isNew;
    private boolean isStopping;

    /** Partitions that have not started. */
    public NodePartitions(GroupCounts counts, Replicas maker, Optional<PeerNetwork> peers) {
        this.placement = new NodePlacement(maker, peers, counts);
        this.vertx = maker.vertx();
        this.context = vertx.getOrCreateContext();
        this.config = maker.config();
        this.counts = counts;
        this.service = maker.service();
        this.maker = maker;
        this.openings = new OpenGroups(maker, this);
        this.threads = maker.threads(sends -> peers.ifPresent(network -> network.execute(sends)));
        this.forks = new GroupForks(context, maker, this, new ForkedFiles(maker.disk(), counts), peers);
        this.adviser = new SplitAdviser(maker.registry(), forks::wouldHelp);
    }

    /**
     * Recovers the money group; completes when each partition has a leader and the local replica
     * has caught up.
     */
    public Future<Void> deploy() {
        context.runOnContext(nothing -> sharing = vertx.setPeriodic(SHARE_MILLIS, timer -> share()));
        return placement.start(new Orders()).compose(done -> found(config.money()));
    }

    private void share() {
        follow();
        adviser.look();
        if (founded.containsKey(GroupKind.MONEY) && founded.get(GroupKind.MONEY).succeeded()) {
            all.values().forEach(partition -> partition.share(config.peers().timeoutMillis()));
        }
    }

    /**
     * Recovers the other existing groups concurrently, and completes like {@link #deploy()}. A
     * group that fails is retried in the background.
     */
    public Future<Void> deployOthers() {
        return context.executeBlocking(() -> {
                    List<PartitionGroup> there = new ArrayList<>();
                    for (PartitionGroup group : config.groups().others()) {
                        if (counts.isFounded(group) || isPlaced(group)) {
                            there.add(group);
                        }
                    }
                    return there;
                })
                .compose(there -> placement.awaitGroups(there, this::found))
                .transform(any -> {
                    isComplete = true;
                    return Future.succeededFuture();
                });
    }

    /** Begins to recover a group before its turn. Completes with whether the group exists. */
    public Future<Boolean> deployEarly(GroupKind kind) {
        PartitionGroup group = config.groups().of(kind);
        return has(group).onSuccess(exists -> {
            if (exists) {
                foundOnce(group);
            }
        });
    }

    /** Whether all groups that existed at startup have been recovered. Any thread. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Whether this node knows that a group exists, or is being created. Any thread. */
    Future<Boolean> has(PartitionGroup group) {
        boolean isKnown = founded.containsKey(group.kind()) || isPlaced(group);
        return isKnown ? Future.succeededFuture(true) : context.executeBlocking(() -> counts.isFounded(group), false);
    }

    /** Founds a group that a request asks for, by its name, unless that has begun. Any thread. */
    public void foundMissing(String group) {
        config.groups().named(group).ifPresent(this::foundOnce);
    }

    /**
     * Creates the group of an unknown {@code partition} for which another node has sent a message.
     */
    public void spokenTo(int partition) {
        if (service.isOpen()) {
            config.groups().having(partition).ifPresent(this::foundOnce);
        }
    }

    private void foundOnce(PartitionGroup group) {
        if (!founded.containsKey(group.kind())) {
            found(group);
        }
    }

    /** Creates or recovers a group; repeated calls return the same future. */
    private Future<Void> found(PartitionGroup group) {
        return founded.computeIfAbsent(group.kind(), missing -> {
            Promise<Void> there = Promise.promise();
            context.runOnContext(nothing -> begin(missing)
                    .onFailure(problem -> tryLater(group, problem))
                    .onComplete(there));
            return there.future();
        });
    }

    /**
     * Schedules a retry. Meanwhile requests to this group wait or are refused; other groups are
     * unaffected.
     */
    private void tryLater(PartitionGroup group, Throwable problem) {
        var pause = foundings.failed(System.nanoTime());
        LOG.error(
                "the partition group {} could not be created, retrying in {} s: {}",
                group.name(),
                pause.toSeconds(),
                problem.toString());
        vertx.setTimer(pause.toMillis(), timer -> {
            founded.remove(group.kind());
            found(group);
        });
    }

    private Future<Void> begin(GroupKind kind) {
        Promise<Void> known = Promise.promise();
        forks.begin(
                kind,
                known,
                () -> context.executeBlocking(() -> {
                    PartitionGroup group = config.groups().of(kind);
                    isNew |= kind == GroupKind.MONEY && !counts.isFounded(group);
                    return counts.found(group);
                }));
        return known.future();
    }

    /** Whether this start created the money group. Any thread. */
    boolean isNew() {
        return isNew;
    }

    /** Completes when the new partitions of a generation are deployed; {@code known} is that of {@link OpenGroup}. */
    Future<Void> deploy(PartitionGroup group, Promise<Void> known) {
        List<NodePartition> own = maker.of(group).stream()
                .skip(group.kept())
                .map(verticle ->
                        new NodePartition(context, verticle, maker.machine().directory()))
                .toList();
        var host = maker.host(group);
        Future<Void> deployed = Future.succeededFuture();
        for (NodePartition partition : own) {
            all.put(partition.verticle().settings().number(), partition);
            openings.expect(group, partition);
            deployed = deployed.compose(done -> partition.deploy(host));
        }
        return deployed.onSuccess(done -> {
            openings.put(group, group.numbers().stream().map(all::get).toList(), known);
            placement.agent().open(group.numbers());
            follow();
        });
    }

    /** Removes the partitions of a group that splits. */
    List<NodePartition> take(PartitionGroup group) {
        openings.remove(group);
        return group.numbers().stream()
                .filter(all::containsKey)
                .map(all::remove)
                .toList();
    }

    private void start(int number, ReplicaPlacement seat) {
        follow();
        NodePartition partition = all.get(number);
        if (isStopping || partition == null) {
            return;
        }
        PartitionGroup group = config.groups().having(number).orElseThrow();
        HostedPartition replica = maker.of(partition.verticle(), seat, threads, placement::memory);
        replica.watch().whenBack(() -> maker.align(group));
        forks.inheritances().passTo(partition.verticle());
        partition
                .start(replica, openings::look)
                .onSuccess(moved -> forks.delete(number))
                .onFailure(problem -> LOG.error("the replica of partition {} could not start or end", number, problem));
    }

    /** Takes the newest view, which may have groups that another node has created. */
    private void follow() {
        ClusterView view = cluster();
        forks.follow(view);
        all.values().forEach(partition -> partition.follow(view));
        openings.look();
        if (service.isOpen() && !isStopping) {
            config.groups().others().stream().filter(this::isPlaced).forEach(this::foundOnce);
        }
    }

    /** Whether the placement has a group, or another node has split it. */
    private boolean isPlaced(PartitionGroup group) {
        return cluster().placement().of(group.first()).isPresent() || cluster().generation(group.first()) > 0;
    }

    /** The cluster as this node sees it. Any thread. */
    public ClusterView cluster() {
        return placement.view();
    }

    long underReplicated() {
        return cluster()
                .underReplicated(List.copyOf(all.keySet()), config.peers().names());
    }

    GroupForks forks() {
        return forks;
    }

    public NodePlacement placement() {
        return placement;
    }

    /** Makes the present content of the journals dispensable. Any thread. */
    public void renewJournals() {
        context.runOnContext(nothing -> threads.renewJournals());
    }

    /** The groups that this node has, in order. Any thread. */
    public List<PartitionGroup> groups() {
        return founded.keySet().stream()
                .sorted()
                .map(config.groups()::of)
                .map(forks::shown)
                .toList();
    }

    /** A partition of an existing group, with or without a replica here. Any thread. */
    public Optional<PartitionVerticle> partition(int number) {
        return Optional.ofNullable(all.get(number)).map(NodePartition::verticle);
    }

    /** Transfers leadership of this node's partitions to nodes that are ready. */
    public Future<Void> handOver() {
        placement.handOver();
        return Future.join(replicas().map(HostedPartition::handOver).toList()).mapEmpty();
    }

    /** Finishes what is in flight in all partitions and closes their logs. */
    public Future<Void> undeploy() {
        Promise<Void> stopped = Promise.promise();
        context.runOnContext(nothing -> {
            isStopping = true;
            vertx.cancelTimer(sharing);
            Future<Void> rest = forks.stop();
            for (NodePartition partition : all.values()) {
                rest = rest.compose(done -> partition.undeploy());
            }
            // The thread of the placement could not close Vert.x, which waits for it.
            rest.eventually(placement::stop).onComplete(result -> context.runOnContext(home -> stopped.handle(result)));
        });
        return stopped.future();
    }

    /** The status of each replica on this node, lowest partition first. Any thread. */
    public List<ReplicaStatus> standings() {
        return replicas().map(replica -> replica.watch().standing()).toList();
    }

    /** The reason why the partitions make this node unready. Any thread. */
    public Optional<String> trouble() {
        return NodePartition.trouble(
                all.values().stream().filter(one -> !openings.isArriving(one)).toList());
    }

    Stream<HostedPartition> replicas() {
        return all.values().stream().flatMap(partition -> partition.replica().stream());
    }

    /** The node that leads the first partition of a group, as far as is known here. Any thread. */
    public Optional<String> leader(GroupKind kind) {
        return leader(config.groups().of(kind).first());
    }

    /** The node that leads a partition, by the replica here or else by the reports. Any thread. */
    public Optional<String> leader(int number) {
        return Optional.ofNullable(all.get(number))
                .filter(partition -> !partition.verticle().staleness().isStale())
                .flatMap(NodePartition::replica)
                .flatMap(replica -> replica.watch().standing().leader())
                .or(() -> cluster().isPlaced() ? cluster().leader(number) : Optional.empty());
    }

    /** The memory that the tables of all partitions hold, in bytes. Any thread. */
    public long tableBytes() {
        return replicas().mapToLong(replica -> replica.watch().tableBytes()).sum();
    }

    long lastingBytes(PartitionGroup group) {
        return replicas(group.name())
                .mapToLong(replica -> replica.watch().lastingBytes())
                .sum();
    }

    /** Whether a partition refuses writes because its tables have no memory left. Any thread. */
    public boolean isMemoryShort() {
        return headrooms().stream().anyMatch(Headroom::isMemoryShort);
    }

    /** The room of each replica on this node. Any thread. */
    public List<Headroom> headrooms() {
        return replicas().map(replica -> replica.watch().headroom()).toList();
    }

    /** The room of each replica in the group with this name. Any thread. */
    public List<Headroom> headrooms(String group) {
        return replicas(group).map(replica -> replica.watch().headroom()).toList();
    }

    Stream<HostedPartition> replicas(String group) {
        return all.values().stream()
                .filter(partition -> partition.verticle().settings().group().equals(group))
                .flatMap(partition -> partition.replica().stream());
    }

    private final class Orders implements NodePlacement.Partitions {
        @Override
        public void start(int partition, ReplicaPlacement seat) {
            context.runOnContext(nothing -> NodePartitions.this.start(partition, seat));
        }

        @Override
        public Stream<HostedPartition> replicas() {
            return NodePartitions.this.replicas();
        }

        @Override
        public void changed(ClusterView view) {
            context.runOnContext(nothing -> follow());
        }
    }
}

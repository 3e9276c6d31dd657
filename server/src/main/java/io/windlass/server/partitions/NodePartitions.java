package io.windlass.server.partitions;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.partition.Headroom;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.replica.HostedPartition;
import io.windlass.server.replica.ReplicaStatus;
import io.windlass.server.replica.Restarts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions of a node, by group. A group is founded when it is needed first, here or on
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
    private final Map<PartitionGroup, Future<Void>> founded = new ConcurrentHashMap<>();
    private final List<HostedPartition> replicas = new CopyOnWriteArrayList<>();
    private final Restarts foundings = new Restarts();
    private volatile long sharing = -1;
    private volatile boolean isComplete;
    private volatile boolean isNew;

    /** Partitions that have not started. */
    public NodePartitions(GroupCounts counts, Replicas maker) {
        this.vertx = maker.vertx();
        this.context = vertx.getOrCreateContext();
        this.config = maker.config();
        this.counts = counts;
        this.service = maker.service();
        this.maker = maker;
    }

    /**
     * Recovers the money group; completes when each partition has a leader and the local replica
     * has caught up.
     */
    public Future<Void> deploy() {
        return found(config.money())
                .onSuccess(
                        done ->
                                sharing =
                                        vertx.setPeriodic(
                                                SHARE_MILLIS,
                                                timer -> replicas.forEach(HostedPartition::share)));
    }

    /**
     * Recovers the other existing groups concurrently, and completes like {@link #deploy()}. A
     * group that fails is retried in the background.
     */
    public Future<Void> deployOthers() {
        return context.executeBlocking(
                        () -> {
                            List<PartitionGroup> there = new ArrayList<>();
                            for (PartitionGroup group : config.groups().others()) {
                                if (counts.isFounded(group)) {
                                    there.add(group);
                                }
                            }
                            return there;
                        })
                .compose(there -> Future.join(there.stream().map(this::found).toList()))
                .transform(
                        any -> {
                            isComplete = true;
                            return Future.succeededFuture();
                        });
    }

    /** Whether all groups that existed at startup have been recovered. Any thread. */
    public boolean isComplete() {
        return isComplete;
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
        if (!founded.containsKey(group)) {
            found(group);
        }
    }

    /** Creates or recovers a group; repeated calls return the same future. */
    private Future<Void> found(PartitionGroup group) {
        return founded.computeIfAbsent(
                group,
                missing -> {
                    Promise<Void> there = Promise.promise();
                    context.runOnContext(
                            nothing ->
                                    begin(missing)
                                            .onFailure(problem -> tryLater(missing, problem))
                                            .onComplete(there));
                    return there.future();
                });
    }

    /**
     * Schedules a retry. Meanwhile requests to this group wait or are refused; other groups are
     * unaffected.
     */
    private void tryLater(PartitionGroup group, Throwable problem) {
        Duration pause = foundings.failed(System.nanoTime());
        LOG.error(
                "the partition group {} could not be created, retrying in {} s: {}",
                group.name(),
                pause.toSeconds(),
                problem.toString());
        vertx.setTimer(
                pause.toMillis(),
                timer -> {
                    founded.remove(group);
                    found(group);
                });
    }

    private Future<Void> begin(PartitionGroup group) {
        return context.executeBlocking(
                        () -> {
                            isNew |= group.equals(config.money()) && !counts.isFounded(group);
                            return counts.found(group);
                        })
                .compose(done -> deploy(group));
    }

    /** Whether this start created the money group. Any thread. */
    boolean isNew() {
        return isNew;
    }

    private Future<Void> deploy(PartitionGroup group) {
        List<HostedPartition> own = maker.of(group);
        own.forEach(replica -> replica.watch().whenBack(() -> align(group)));
        replicas.addAll(own);
        Future<String> all = Future.succeededFuture();
        for (HostedPartition replica : own) {
            all = all.compose(done -> replica.deploy());
        }
        return all.compose(done -> host(group, own));
    }

    /**
     * Opens a group for requests once every partition is ready or has failed, and at least one is
     * ready. Also completes if all have failed, so that other groups are not blocked.
     */
    private Future<Void> host(PartitionGroup group, List<HostedPartition> own) {
        List<Future<Void>> ready = own.stream().map(HostedPartition::ready).toList();
        List<Future<Void>> failed =
                own.stream().map(replica -> replica.watch().failedOnce()).toList();
        List<Future<Void>> known =
                IntStream.range(0, own.size())
                        .mapToObj(i -> Future.any(ready.get(i), failed.get(i)).<Void>mapEmpty())
                        .toList();
        Future<Void> hosted =
                Future.all(known)
                        .compose(done -> Future.any(ready))
                        .map(
                                done -> {
                                    service.host(
                                            group.name(),
                                            own.stream().map(HostedPartition::partition).toList());
                                    align(group);
                                    return null;
                                });
        return Future.any(hosted, Future.all(failed)).mapEmpty();
    }

    /** Brings shared tables up to date in a partition that was down while they changed. */
    private void align(PartitionGroup group) {
        if (service.isOpen()) {
            maker.features().stream()
                    .filter(feature -> feature.group().equals(group.name()))
                    .forEach(feature -> service.align(feature, areAlike -> {}));
        }
    }

    /** The groups that this node has, in order. Any thread. */
    public List<PartitionGroup> groups() {
        return founded.keySet().stream()
                .sorted(Comparator.comparing(PartitionGroup::first))
                .toList();
    }

    /** The replica of a partition, if this node has one. Any thread. */
    public Optional<PartitionVerticle> partition(int number) {
        return replicas.stream()
                .map(HostedPartition::partition)
                .filter(one -> one.settings().number() == number)
                .findFirst();
    }

    /** Transfers leadership of this node's partitions to nodes that are ready. */
    public Future<Void> handOver() {
        return Future.join(replicas.stream().map(HostedPartition::handOver).toList()).mapEmpty();
    }

    /** Removes {@code node} from all partitions led here; completes with those that it has left. */
    public Future<List<String>> remove(String node) {
        List<Future<Boolean>> removals =
                replicas.stream().map(replica -> replica.remove(node)).toList();
        return Future.all(removals)
                .map(
                        done ->
                                IntStream.range(0, removals.size())
                                        .filter(index -> removals.get(index).result())
                                        .mapToObj(replicas::get)
                                        .map(replica -> replica.partition().settings().number())
                                        .map(number -> Integer.toString(number))
                                        .toList());
    }

    /** Finishes what is in flight in all partitions and closes their logs. */
    public Future<Void> undeploy() {
        vertx.cancelTimer(sharing);
        Future<Void> all = Future.succeededFuture();
        for (HostedPartition replica : replicas) {
            all = all.compose(done -> replica.undeploy());
        }
        return all;
    }

    /** The status of each replica, lowest partition first. Any thread. */
    public List<ReplicaStatus> standings() {
        return replicas.stream().map(replica -> replica.watch().standing()).toList();
    }

    /** The status of each replica in {@code group}. Any thread. */
    List<ReplicaStatus> standings(PartitionGroup group) {
        return standings().stream()
                .filter(standing -> group.numbers().contains(standing.partition()))
                .toList();
    }

    /** The node that leads the first partition of a group, as far as is known here. Any thread. */
    public Optional<String> leader(GroupKind kind) {
        return standings(config.groups().of(kind)).stream()
                .findFirst()
                .flatMap(ReplicaStatus::leader);
    }

    /** The memory that the tables of all partitions hold, in bytes. Any thread. */
    public long tableBytes() {
        return replicas.stream().mapToLong(replica -> replica.watch().tableBytes()).sum();
    }

    /** Whether a partition refuses writes because its tables have no memory left. Any thread. */
    public boolean isMemoryShort() {
        return replicas.stream().anyMatch(replica -> replica.watch().headroom().isMemoryShort());
    }

    /** The room of each replica in the group with this name. Any thread. */
    public List<Headroom> headrooms(String group) {
        return replicas.stream()
                .filter(replica -> replica.partition().settings().group().equals(group))
                .map(replica -> replica.watch().headroom())
                .toList();
    }
}

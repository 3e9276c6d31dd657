package io.windlass.server.partitions;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.replica.NodePartition;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the partitions of a group on this node by their children: when the driver of a split says so, or when
 * another node turns out to have them. The queue keeps its logs, and gains empty ones.
 * Used on the loop of the node's partitions.
 */
final class GroupForks {
    private static final Logger LOG = LoggerFactory.getLogger(GroupForks.class);
    private static final long RETRY_MILLIS = 3_000;

    /** Longer than any request waits for a partition. */
    private static final long UNDEPLOY_MILLIS = 30_000;

    private final Context context;
    private final Replicas maker;
    private final NodePartitions partitions;
    private final ForkedFiles files;
    private final SplitSteps steps;
    private final SplitDriver driver;

    /** The newest deployment or fork of each group that has begun, and the promise of its first opening. */
    private final Map<GroupKind, Future<?>> changes = new EnumMap<>(GroupKind.class);

    private final Map<GroupKind, Promise<Void>> openings = new EnumMap<>(GroupKind.class);
    private final Set<GroupKind> forking = EnumSet.noneOf(GroupKind.class);
    private final Inheritances inheritances = new Inheritances();

    private boolean isStopping;

    GroupForks(
            Context context,
            Replicas maker,
            NodePartitions partitions,
            ForkedFiles files,
            Optional<PeerNetwork> peers) {
        this.context = context;
        this.maker = maker;
        this.partitions = partitions;
        this.files = files;
        this.steps = new SplitSteps(
                context,
                maker,
                partitions,
                new SplitRoom(maker.config(), files.disk().budget()),
                peers);
        this.driver = new SplitDriver(new RunningNode(context, maker.service(), steps));
    }

    /** Deploys a group for the first time, once {@code founding} has stored it. */
    void begin(GroupKind kind, Promise<Void> known, Supplier<Future<?>> founding) {
        PartitionGroup group = maker.config().groups().of(kind);
        openings.put(kind, known);
        if (group.kept() > 0) {
            steps.begun(group);
        }
        changes.put(
                kind,
                founding.get()
                        .compose(done -> deleteAncestors(group))
                        .compose(done -> group.isAdding() ? add(group, 0) : partitions.deploy(group, known))
                        .onFailure(known::tryFail));
    }

    /** Any event loop. */
    Future<Answer> split(String group, int count, boolean isDryRun) {
        Promise<Answer> answer = ContextInternal.current().promise();
        context.runOnContext(nothing -> new SplitRequests(maker, partitions, steps)
                .split(group, count, isDryRun)
                .onComplete(answer));
        return answer.future();
    }

    /** Whether a dry run advises to split a group. */
    Future<Boolean> wouldHelp(GroupKind kind) {
        return split(kind.groupName(), 2 * maker.config().groups().of(kind).partitions(), true)
                .map(SplitPrice::isAdvisedBy);
    }

    /** See {@link SplitSteps#progress}. */
    List<Document> progress() {
        return steps.progress();
    }

    /** The generation of a group that clients see: the children count once they are served. Any thread. */
    PartitionGroup shown(PartitionGroup group) {
        return steps.isPending(group) ? group.in(group.generation() - 1) : group;
    }

    /** This node serves the partitions of a group. Any thread. */
    void served(PartitionGroup group, PartitionVerticle lowest) {
        if (group.equals(maker.config().groups().of(group.kind()))) {
            steps.finished(group.name());
        }
        if (!group.isAdding()) {
            lowest.schedule(wakeups -> driver.watch(group, wakeups));
        }
    }

    /** A child exists only after its split is decided, so any node's word is enough. */
    void follow(ClusterView view) {
        for (GroupKind kind : changes.keySet()) {
            PartitionGroup group = maker.config().groups().of(kind);
            if (changes.get(kind).succeeded()) {
                fork(
                        group,
                        group.isAdding()
                                ? group.generationWith(view.count(group.first()))
                                : view.generation(group.first()));
            }
        }
    }

    boolean isForking(PartitionGroup group) {
        return forking.contains(group.kind());
    }

    /** Goes on to a later generation. */
    void fork(PartitionGroup parents, int generation) {
        GroupKind kind = parents.kind();
        if (generation <= parents.generation()
                || isStopping
                || !changes.containsKey(kind)
                || !changes.get(kind).isComplete()
                || !forking.add(kind)) {
            return;
        }
        PartitionGroup children = parents.in(generation);
        if (children.isAdding()) {
            changes.put(kind, grow(parents, children));
            return;
        }
        LOG.info("{} splits into the partitions {}", parents.name(), children.numbers());
        maker.service().splits().hold(parents.name());
        List<NodePartition> ended = partitions.take(parents);
        maker.vertx().setTimer(UNDEPLOY_MILLIS, timer -> {
            ended.forEach(NodePartition::undeploy);
            children.numbers().forEach(inheritances::forget);
        });
        Future<?> stopped = Future.join(ended.stream()
                .map(parent -> inheritances.retire(parent, generation))
                .toList());
        changes.put(kind, stopped);
        stopped.onFailure(
                        problem -> LOG.error("a replica of {} did not stop: restart the node", parents.name(), problem))
                .onSuccess(done -> share(parents, children));
    }

    Inheritances inheritances() {
        return inheritances;
    }

    /** The line in {@link GroupCounts#FILE} is the one step that counts. Without it, {@link #follow} tries again. */
    private Future<?> grow(PartitionGroup before, PartitionGroup after) {
        LOG.info("{} grows to the partitions {}", after.name(), after.numbers());
        return context.executeBlocking(
                        () -> {
                            files.counts().split(after);
                            return after;
                        },
                        false)
                .compose(stored -> {
                    steps.begun(after);
                    maker.config().groups().replace(after);
                    return add(after, before.generation() + 1);
                })
                .onFailure(problem -> LOG.error("{} could not grow: {}", after.name(), problem.toString()))
                .otherwiseEmpty()
                .onComplete(any -> forking.remove(after.kind()));
    }

    /** Deploys one generation after the other, so that none waits for the founding of a later one. */
    private Future<Void> add(PartitionGroup group, int generation) {
        return generation > group.generation() || isStopping
                ? Future.succeededFuture()
                : partitions
                        .deploy(group.in(generation), openings.get(group.kind()))
                        .compose(done -> add(group, generation + 1));
    }

    /** Completes when the newest fork of a group has ended on this node. */
    Future<?> settled(PartitionGroup group) {
        return changes.get(group.kind()).otherwiseEmpty();
    }

    private void share(PartitionGroup parents, PartitionGroup children) {
        if (isStopping) {
            return;
        }
        changes.put(
                parents.kind(),
                context.executeBlocking(() -> files.fork(parents, children, inheritances::lastCommitted), false)
                        .onFailure(problem -> {
                            LOG.error(
                                    "the files of {} could not be split, retrying: {}",
                                    parents.name(),
                                    problem.toString());
                            maker.vertx().setTimer(RETRY_MILLIS, timer -> share(parents, children));
                        })
                        .compose(held -> {
                            children.numbers().stream()
                                    .filter(child -> !held.contains(child))
                                    .forEach(inheritances::forget);
                            maker.config().groups().replace(children);
                            parents.numbers()
                                    .forEach(parent -> maker.service().splits().inherit(parent, children.generation()));
                            partitions.placement().agent().split(parents.numbers(), held);
                            return isStopping
                                    ? Future.succeededFuture()
                                    : partitions.deploy(children, openings.get(parents.kind()));
                        })
                        .onSuccess(done -> {
                            forking.remove(parents.kind());
                            deleteAncestors(children);
                        }));
    }

    /** The next start tries again after a failure. */
    private Future<Void> deleteAncestors(PartitionGroup group) {
        return context.executeBlocking(
                        () -> {
                            files.deleteAncestors(group);
                            return group;
                        },
                        false)
                .onFailure(problem ->
                        LOG.warn("the parents of {} could not be deleted: {}", group.name(), problem.toString()))
                .otherwiseEmpty()
                .mapEmpty();
    }

    /** Deletes the files of a replica that its group has let go. */
    void delete(int partition) {
        if (partitions.partition(partition).isEmpty()) {
            return;
        }
        context.executeBlocking(
                        () -> {
                            files.delete(partition);
                            return partition;
                        },
                        false)
                .onSuccess(partitions.placement().agent()::deleted)
                .onFailure(problem -> {
                    // The disk may be too full even for the marker, or still failing.
                    LOG.warn("partition {} could not be deleted, retrying: {}", partition, problem.toString());
                    maker.vertx().setTimer(RETRY_MILLIS, timer -> delete(partition));
                });
    }

    /** Begins no further fork; completes when the running ones touch no file. */
    Future<Void> stop() {
        isStopping = true;
        return Future.join(forking.stream().map(changes::get).toList())
                .otherwiseEmpty()
                .mapEmpty();
    }
}

package io.windlass.server.partitions;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.edge.cluster.PeerLink;
import io.windlass.edge.cluster.PeerNetwork;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.routing.GroupSplits;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.placement.PlacedNode;
import io.windlass.server.config.PartitionGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Carries out on this node what the driver of a split tells all nodes. Used on the loop of the node's partitions. */
final class SplitSteps {
    private static final Duration CALL_TIME = Duration.ofSeconds(1);

    /** Requests in flight get so long to end. */
    private static final Duration IDLE_TIME = Duration.ofMillis(400);

    /** A driver that has said nothing for so long has failed. */
    private static final long HOLD_MILLIS = 5_000;

    private static final long LOOK_MILLIS = 5;

    private final Context context;
    private final Replicas maker;
    private final NodePartitions partitions;
    private final SplitRoom room;
    private final Optional<PeerNetwork> peers;
    private final Map<String, SplitNotice> newest = new ConcurrentSkipListMap<>();

    SplitSteps(
            Context context, Replicas maker, NodePartitions partitions, SplitRoom room, Optional<PeerNetwork> peers) {
        this.context = context;
        this.maker = maker;
        this.partitions = partitions;
        this.room = room;
        this.peers = peers;
        peers.ifPresent(network -> network.calls(PeerLink.SPLITS)
                .serve((node, request, onAnswer) -> context.runOnContext(nothing -> take(SplitNotice.read(request))
                        .onSuccess(why -> onAnswer.accept(SplitNotice.encodeAnswer(why))))));
    }

    /** Tells all nodes; completes with the first reason against the split, if there is one. */
    Future<Optional<Unavailable>> tell(SplitNotice notice) {
        List<Future<Optional<Unavailable>>> answers = new ArrayList<>();
        peers.ifPresent(network -> network.others().stream()
                .filter(node -> !partitions.cluster().placement().is(node, PlacedNode.State.REMOVED))
                .forEach(node -> answers.add(call(network, node, notice))));
        answers.add(take(notice));
        return Future.all(answers)
                .map(all -> answers.stream()
                        .map(Future::result)
                        .flatMap(Optional::stream)
                        .findFirst());
    }

    /** The splits that have begun and whose children are not served yet, and failed ones. Any thread. */
    List<Document> progress() {
        return newest.values().stream()
                .<Document>map(notice -> out -> {
                    out.text("group", notice.group());
                    out.number(
                            "count",
                            maker.config()
                                    .groups()
                                    .named(notice.group())
                                    .orElseThrow()
                                    .in(notice.generation() + 1)
                                    .partitions());
                    out.text("state", notice.state());
                    out.text("detail", notice.detail());
                })
                .toList();
    }

    /** Whether this node waits for the children of a group. Any thread. */
    boolean isPending(PartitionGroup group) {
        return Optional.ofNullable(newest.get(group.name()))
                .filter(notice -> notice.generation() < group.generation())
                .isPresent();
    }

    /** The partitions that a group has added are not served yet. Any thread. */
    void begun(PartitionGroup grown) {
        newest.put(grown.name(), SplitNotice.of(grown.in(grown.generation() - 1), SplitNotice.Step.FORKING));
    }

    /** The children of a group are served. Any thread. */
    void finished(String group) {
        newest.remove(group);
    }

    private Future<Optional<Unavailable>> call(PeerNetwork network, String node, SplitNotice notice) {
        Unavailable down =
                new Unavailable(Unavailable.Reason.NO_LEADER, "node " + node + " is down: start it, or remove it");
        Promise<Optional<Unavailable>> answer = Promise.promise();
        network.calls(PeerLink.SPLITS)
                .call(
                        node,
                        List.of(notice.encode()),
                        CALL_TIME,
                        bytes -> context.runOnContext(nothing -> answer.complete(
                                bytes.map(SplitNotice::readAnswer).orElse(Optional.of(down)))));
        return answer.future();
    }

    private Future<Optional<Unavailable>> take(SplitNotice notice) {
        Optional<PartitionGroup> own = maker.config()
                .groups()
                .named(notice.group())
                .filter(group -> group.generation() == notice.generation());
        if (own.isEmpty()) {
            return Future.succeededFuture(Optional.of(named(
                    Unavailable.Reason.REPLICA_BEHIND, "does not serve the present partitions of " + notice.group())));
        }
        PartitionGroup group = own.get();
        if (partitions.forks().isForking(group)) {
            return Future.succeededFuture(Optional.empty());
        }
        if (notice.step() == SplitNotice.Step.REQUESTED) {
            newest.merge(group.name(), notice, (old, now) -> old.step() == SplitNotice.Step.FAILED ? now : old);
        } else if (notice.step() != SplitNotice.Step.CHECKING && !group.isAdding()) {
            newest.put(group.name(), notice);
        }
        return switch (notice.step()) {
            case CHECKING ->
                Future.succeededFuture(room.obstacle(
                                group,
                                partitions.lastingBytes(group),
                                replicas(group).count())
                        .map(why -> named(Unavailable.Reason.STORAGE_FULL, why))
                        .or(() -> partitions
                                .trouble()
                                .map(why -> named(Unavailable.Reason.NO_LEADER, "is not ready: " + why))));
            case REQUESTED -> Future.succeededFuture(Optional.empty());
            case DRAINING -> hold(group, notice).map(Optional.empty());
            case FORKING -> {
                partitions.forks().fork(group, group.generation() + 1);
                yield Future.succeededFuture(Optional.empty());
            }
            case WAITING, FAILED -> {
                maker.service().splits().release(group.name());
                yield Future.succeededFuture(Optional.empty());
            }
        };
    }

    private Unavailable named(Unavailable.Reason reason, String trouble) {
        return new Unavailable(reason, "node " + maker.config().peers().node() + " " + trouble);
    }

    private Stream<PartitionVerticle> replicas(PartitionGroup group) {
        return group.numbers().stream()
                .flatMap(number -> partitions.partition(number).stream())
                .filter(PartitionVerticle::isLocal);
    }

    @SuppressWarnings("ReferenceEquality") // An equal notice renews the hold.
    private Future<Void> hold(PartitionGroup group, SplitNotice notice) {
        GroupSplits splits = maker.service().splits();
        splits.hold(group.name());
        maker.vertx().setTimer(HOLD_MILLIS, timer -> {
            if (newest.get(group.name()) == notice && !partitions.forks().isForking(group)) {
                splits.release(group.name());
            }
        });
        return await(IDLE_TIME, () -> splits.isIdle(group.name()));
    }

    /** Completes when a condition holds, or after {@code limit}. */
    private Future<Void> await(Duration limit, BooleanSupplier condition) {
        long end = System.nanoTime() + limit.toNanos();
        Promise<Void> done = Promise.promise();
        maker.vertx().setPeriodic(LOOK_MILLIS, timer -> {
            if (condition.getAsBoolean() || System.nanoTime() - end > 0) {
                maker.vertx().cancelTimer(timer);
                done.complete();
            }
        });
        return done.future();
    }
}

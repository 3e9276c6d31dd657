package io.windlass.edge.node.routing;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.format.MarkFresh;
import io.windlass.kernel.format.RaiseFormat;
import io.windlass.kernel.format.SplitState;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.split.Fork;
import java.util.List;
import java.util.Optional;

/** The side of a node's service that a split of a group needs. Used on event loops. */
public final class GroupSplits {
    /** Only this group has routes by whole ids. */
    private static final String LIVE = "live";

    private static final long PAUSE_MILLIS = 50;

    private final HostedGroups groups;
    private final SharedTables tables;
    private final Forwarding forwarding;
    private final Questions questions;

    GroupSplits(HostedGroups groups, SharedTables tables, Forwarding forwarding, Questions questions) {
        this.groups = groups;
        this.tables = tables;
        this.forwarding = forwarding;
        this.questions = questions;
    }

    /** Lets new requests wait until {@link #release}, or until the children are served. */
    public void hold(String group) {
        groups.hold(group);
    }

    public void release(String group) {
        groups.release(group);
    }

    /** Whether this node has no command of the group in flight. */
    public boolean isIdle(String group) {
        return groups.isIdle(group);
    }

    /** Has the leader of a partition decide a command, also while the group is held. */
    public Future<Reply> submit(int partition, Command<Formats> command) {
        return submit(FormatFeature.ONLY, partition, command);
    }

    /** The same for any feature that lives in the partition. */
    public <S> Future<Reply> submit(Feature<S> feature, int partition, Command<S> command) {
        return groups.numbered(partition)
                .map(found ->
                        Future.<Reply>future(reply -> forwarding.deliver(feature, found, command, reply::complete)))
                .orElseGet(() -> Future.succeededFuture(NodeReplies.starting()));
    }

    /** Asks a partition, here or on a node with a replica. */
    public <S> Future<Reply> ask(Feature<S> feature, int partition, BoundLookup<S> lookup) {
        return groups.numbered(partition)
                .map(found -> Future.<Reply>future(reply ->
                        questions.ask(feature, found, lookup, Freshness.NEWEST, Optional.empty(), reply::complete)))
                .orElseGet(() -> Future.succeededFuture(NodeReplies.starting()));
    }

    /**
     * Asks the leaders for {@link SplitState#WHOLE_FROM}; a replica here may be behind. One answer is enough, except
     * while the group is founded.
     */
    Future<Integer> wholeFrom(List<PartitionVerticle> partitions) {
        if (partitions.size() == 1 || !partitions.get(0).settings().group().equals(LIVE)) {
            return Future.succeededFuture(0);
        }
        Promise<Integer> known = Promise.promise();
        List<Future<Answer>> reports = partitions.stream().map(this::report).toList();
        reports.forEach(report -> report.onFailure(known::tryFail).onSuccess(answer -> {
            int count = (int) Math.max(0, AnswerNumbers.of(answer, SplitState.WHOLE_FROM));
            if (count > 0 || !isFresh(answer)) {
                known.tryComplete(count);
            }
        }));
        // Each start repeats this, since the founder may have failed halfway.
        Future.all(reports).onSuccess(all -> {
            if (reports.stream().map(Future::result).allMatch(GroupSplits::isFresh)) {
                Future.all(partitions.stream()
                                .map(one -> insist(one, new MarkFresh(true)))
                                .toList())
                        .onComplete(marked -> known.tryComplete(1), known::tryFail);
            }
        });
        return known.future();
    }

    private static boolean isFresh(Answer report) {
        return AnswerNumbers.of(report, SplitState.FRESH) == 1;
    }

    /** An empty partition first gets an event, which settles whether it is fresh. */
    private Future<Answer> report(PartitionVerticle partition) {
        return insist(partition, SplitState.READ_STAGE).compose(reply -> {
            if (reply.positions().stream().anyMatch(position -> position.sequence() > 0)) {
                return Future.succeededFuture(reply.answer());
            }
            int format = forwarding.format().inUse();
            return insist(partition, format < Fork.WHOLE_FORMAT ? new RaiseFormat(format) : new MarkFresh(false))
                    .compose(done -> questions.vertx().timer(PAUSE_MILLIS))
                    .compose(later -> report(partition));
        });
    }

    private Future<Reply> insist(PartitionVerticle partition, Command<Formats> command) {
        return Future.future(accepted -> insist(partition, command, accepted));
    }

    private void insist(PartitionVerticle partition, Command<Formats> command, Promise<Reply> accepted) {
        forwarding.deliver(FormatFeature.ONLY, partition, command, reply -> {
            if (partition.hasEnded()) {
                accepted.fail("the group has split again");
            } else if (reply.isAccepted()) {
                accepted.complete(reply);
            } else {
                questions.vertx().setTimer(PAUSE_MILLIS, timer -> insist(partition, command, accepted));
            }
        });
    }

    /** See {@link io.windlass.kernel.endpoint.Route#partition(int, int)}; 0 until the group is served. Any thread. */
    public int wholeFromOfLive() {
        return groups.named(LIVE).wholeFrom();
    }

    /** Passes the shared tables of a partition that has ended on to its heir. */
    public void inherit(int parent, int generation) {
        tables.split(parent, Lineage.in(generation, parent));
    }

    /** Sets whether the owner wants a tenant's keys spread over partitions. Call before the node opens. */
    public void spreadKeys(boolean isWanted) {
        groups.spreadKeys(isWanted);
    }
}

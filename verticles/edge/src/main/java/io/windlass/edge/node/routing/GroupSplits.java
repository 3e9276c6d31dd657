package io.windlass.edge.node.routing;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.format.SplitState;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.rule.Command;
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

    /** Asks the leaders for {@link SplitState#WHOLE_FROM} until one answers; a replica here may be behind. */
    Future<Integer> wholeFrom(List<PartitionVerticle> partitions) {
        PartitionVerticle lowest = partitions.get(0);
        if (Lineage.generation(lowest.settings().number()) == 0
                || !lowest.settings().group().equals(LIVE)) {
            return Future.succeededFuture(0);
        }
        Promise<Integer> known = Promise.promise();
        partitions.forEach(partition -> askWholeFrom(partition, known));
        return known.future();
    }

    private void askWholeFrom(PartitionVerticle partition, Promise<Integer> known) {
        forwarding.deliver(FormatFeature.ONLY, partition, SplitState.READ_STAGE, reply -> {
            if (partition.hasEnded()) {
                known.tryFail("the group has split again");
            } else if (reply.isAccepted()) {
                known.tryComplete((int) Math.max(0, AnswerNumbers.of(reply.answer(), SplitState.WHOLE_FROM)));
            } else if (!known.future().isComplete()) {
                questions.vertx().setTimer(PAUSE_MILLIS, timer -> askWholeFrom(partition, known));
            }
        });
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

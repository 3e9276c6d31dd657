package io.windlass.edge.node.routing;

import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Question;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Routes queries to the partitions that answer them: to this node's replica, or else as lookups to
 * a node that has one. A question that is no lookup gets {@link NodeReplies#elsewhere} then, so a
 * missing replica never looks like an empty one. Used on event loops.
 *
 * @param groups finds the partitions
 * @param callers returns replies to the calling loop
 * @param relay present once the node has joined a cluster, as it has if it lacks any replica
 */
record Questions(Vertx vertx, HostedGroups groups, ReplyMailboxes callers, Supplier<Relay> relay, ScanQueue scans) {

    /** Asks one partition. */
    <S> void ask(Feature<S> feature, Verb.Inquiry<S> inquiry, Freshness freshness, Consumer<Reply> onReply) {
        Optional<PartitionVerticle> partition = groups.find(feature, inquiry.route());
        if (partition.isEmpty()) {
            onReply.accept(HostedGroup.unrouted(inquiry.route()));
            return;
        }
        ask(feature, partition.get(), inquiry.question(), freshness, Optional.empty(), onReply);
    }

    <S> void ask(
            Feature<S> feature,
            PartitionVerticle partition,
            Question<S> question,
            Freshness freshness,
            Optional<SharedWait> wait,
            Consumer<Reply> onReply) {
        askAll(feature, partition, List.of(question), freshness, wait, replies -> onReply.accept(replies.get(0)));
    }

    /**
     * Asks one partition several questions, see {@link RunService#askAll}; {@code wait} may end
     * their waits.
     */
    <S> void askAll(
            Feature<S> feature,
            PartitionVerticle partition,
            List<Question<S>> questions,
            Freshness freshness,
            Optional<SharedWait> wait,
            Consumer<List<Reply>> onReplies) {
        ReplyWay<List<Reply>> home = callers.home(onReplies, NodeReplies.failed(questions.size()));
        Runnable elsewhere = () -> home.attempt(() -> relay(feature, partition, questions, freshness, wait, home));
        if (!partition.isLocal()) {
            elsewhere.run();
            return;
        }
        ReplyWay<List<Reply>> way = callers.home(
                replies -> {
                    // The replica has left while the questions were on their way, or
                    // waiting.
                    if (!partition.isLocal()
                            && replies.stream().anyMatch(reply -> reply.answer() instanceof Unavailable)) {
                        elsewhere.run();
                    } else {
                        home.accept(replies);
                    }
                },
                NodeReplies.failed(questions.size()));
        new AskRun<>(feature, partition, questions, wait, way).start(freshness);
    }

    private <S> void relay(
            Feature<S> feature,
            PartitionVerticle partition,
            List<Question<S>> questions,
            Freshness freshness,
            Optional<SharedWait> wait,
            ReplyWay<List<Reply>> home) {
        List<BoundLookup<S>> bound =
                questions.stream().flatMap(one -> one.asLookup().stream()).toList();
        if (partition.hasEnded()) {
            home.accept(NodeReplies.repeated(questions.size(), Reply.of(Unavailable.SPLITTING)));
            return;
        }
        if (bound.size() < questions.size()) {
            home.accept(NodeReplies.repeated(
                    questions.size(), NodeReplies.elsewhere(partition.settings().number())));
            return;
        }
        var task = new RelayTasks.Ask<>(
                feature, bound.stream().map(BoundLookup::lookup).toList(), freshness);
        RelayRun<?> run = relay.get()
                .of(
                        partition,
                        task,
                        found -> {
                            for (int i = 0; i < found.size(); i++) {
                                found.get(i).result().ifPresent(bound.get(i)::receive);
                            }
                            home.accept(
                                    found.stream().map(RelayTasks.Found::reply).toList());
                        },
                        why -> home.accept(NodeReplies.repeated(questions.size(), Reply.of(why))))
                .start();
        wait.ifPresent(shared -> shared.await(run::hurry));
    }

    /**
     * Asks each question of the partition of its route; {@code onReplies} runs on the caller's
     * loop.
     */
    <S> void askAll(
            Feature<S> feature,
            List<Read<Verb.Inquiry<S>>> inquiries,
            Freshness freshness,
            Consumer<List<Reply>> onReplies) {
        HostedGroup group = groups.home(feature);
        SplitByPartition<Verb.Inquiry<S>> shares = new SplitByPartition<>(group, inquiries.size());
        inquiries.forEach(shares::add);
        shares.send(
                callers.home(),
                share -> askAll(
                        feature,
                        group.partitions().get(share.partition()),
                        share.items().stream().map(Verb.Inquiry::question).toList(),
                        freshness,
                        Optional.empty(),
                        share.onReplies()),
                onReplies);
    }
}

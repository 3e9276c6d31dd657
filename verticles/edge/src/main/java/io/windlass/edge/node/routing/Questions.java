package io.windlass.edge.node.routing;

import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.partition.Watch;
import io.windlass.kernel.query.Follower;
import io.windlass.kernel.query.Question;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Routes queries to the partitions that answer them. Used on event loops.
 *
 * @param groups finds the partitions
 * @param callers returns replies to the calling loop
 */
record Questions(HostedGroups groups, ReplyMailboxes callers) {
    /** Queries one partition or all of them, or replies with the parse error in {@code read}. */
    <S> void ask(
            Feature<S> feature,
            Read<? extends Verb.Asking<S>> read,
            Freshness freshness,
            Consumer<Reply> onReply) {
        if (read instanceof Read.Bad<?> bad) {
            onReply.accept(Reply.of(bad.why()));
            return;
        }
        Verb.Asking<S> asking = ((Read.Good<? extends Verb.Asking<S>>) read).value();
        if (asking instanceof Verb.Inquiry<S> inquiry) {
            ask(feature, inquiry, freshness, onReply);
            return;
        }
        Verb.Gathering<S> gathering = (Verb.Gathering<S>) asking;
        List<PartitionVerticle> all = groups.of(feature);
        ReplyWay<Reply> home = callers.home(onReply);
        if (gathering.isJoined()) {
            new JoinedRun<>(
                            all.size(),
                            gathering,
                            (partition, question, onPart) ->
                                    ask(feature, all.get(partition), question, freshness, onPart),
                            home)
                    .start();
        } else {
            new GatherRun<>(feature, all, gathering, freshness, home).start();
        }
    }

    /** Reads all rows of all partitions, as they are or as they were. */
    <S> void scan(
            Vertx vertx,
            Feature<S> feature,
            Verb.Scan<S> scan,
            Request request,
            ReplyWay<Reply> onReply) {
        Optional<Verb.Gathering<S>> past = scan.past().apply(request);
        if (past.isPresent()) {
            ask(feature, Read.good(past.get()), Freshness.of(request), onReply);
        } else {
            ScanRun.of(vertx, scan, request, groups.of(feature)).start(onReply);
        }
    }

    /** Starts a watch on rows or on the log; {@code service} runs the queries of a log watch. */
    <S> Watch watch(
            Vertx vertx,
            Service service,
            Feature<S> feature,
            Verb.Watching<S> watching,
            Consumer<List<Document>> onNews) {
        if (watching.watcher() instanceof Follower<S> follower) {
            Route route = watching.first().route();
            return new FollowRun<>(vertx, service, feature, route, follower, onNews).begin();
        }
        Mailbox<Runnable> home = callers.home();
        PartitionVerticle partition = groups.find(feature, watching.first().route()).orElseThrow();
        return partition
                .watches()
                .add(
                        partition,
                        feature,
                        watching.watcher(),
                        news -> home.put(() -> onNews.accept(news)));
    }

    /** Asks one partition. */
    <S> void ask(
            Feature<S> feature,
            Verb.Inquiry<S> inquiry,
            Freshness freshness,
            Consumer<Reply> onReply) {
        Optional<PartitionVerticle> partition = groups.find(feature, inquiry.route());
        if (partition.isEmpty()) {
            onReply.accept(NodeReplies.across());
            return;
        }
        ask(feature, partition.get(), inquiry.question(), freshness, onReply);
    }

    <S> void ask(
            Feature<S> feature,
            PartitionVerticle partition,
            Question<S> question,
            Freshness freshness,
            Consumer<Reply> onReply) {
        ReplyWay<Reply> home = callers.home(onReply);
        boolean isSent =
                partition.read(
                        freshness, here -> home.attempt(() -> ask(feature, question, here, home)));
        if (!isSent) {
            home.accept(NodeReplies.full());
        }
    }

    private static <S> void ask(
            Feature<S> feature,
            Question<S> question,
            Optional<Partition> here,
            Consumer<Reply> onReply) {
        here.ifPresentOrElse(
                rows -> rows.ask(feature, question, onReply),
                () -> onReply.accept(NodeReplies.behind()));
    }
}

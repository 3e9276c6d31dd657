package io.windlass.edge.node.routing;

import static io.windlass.edge.node.routing.NodeReplies.behind;
import static io.windlass.edge.node.routing.NodeReplies.full;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.query.Question;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Executes a batch of queries with one request and one reply message per partition.
 *
 * @param feature the feature to query
 * @param partitions the partitions of its group
 * @param callers returns replies to the calling loop
 */
record AskRun<S>(Feature<S> feature, List<PartitionVerticle> partitions, ReplyMailboxes callers) {
    /** Executes the queries; {@code onReplies} is called on the caller's loop. */
    void start(
            List<Read<Verb.Inquiry<S>>> inquiries,
            Freshness freshness,
            Consumer<List<Reply>> onReplies) {
        SplitByPartition<Verb.Inquiry<S>> shares =
                new SplitByPartition<>(partitions.size(), inquiries.size());
        inquiries.forEach(shares::add);
        shares.send(callers.home(), share -> send(share, freshness), onReplies);
    }

    private void send(SplitByPartition.Share<Verb.Inquiry<S>> share, Freshness freshness) {
        int count = share.items().size();
        ReplyWay<List<Reply>> way = callers.home(share.onReplies(), NodeReplies.failed(count));
        Part<S> part = new Part<>(feature, share.items(), way);
        boolean isSent =
                partitions
                        .get(share.partition())
                        .read(
                                freshness,
                                here ->
                                        here.ifPresentOrElse(
                                                part::run, () -> way.accept(all(count, behind()))));
        if (!isSent) {
            way.accept(all(count, full()));
        }
    }

    private static List<Reply> all(int count, Reply reply) {
        return Collections.nCopies(count, reply);
    }

    /**
     * The queries for one partition, run on its loop. Queries beyond a time slice of a few
     * milliseconds are deferred, to keep the loop responsive and to bound the memory for answers.
     */
    private static final class Part<S> {
        private static final long STEP_NANOS = 2_000_000;

        private final Feature<S> feature;
        private final List<Verb.Inquiry<S>> inquiries;
        private final Consumer<List<Reply>> onReplies;
        private final Reply[] replies;
        private int open;

        Part(Feature<S> feature, List<Verb.Inquiry<S>> inquiries, Consumer<List<Reply>> onReplies) {
            this.feature = feature;
            this.inquiries = inquiries;
            this.onReplies = onReplies;
            this.replies = new Reply[inquiries.size()];
            this.open = replies.length;
        }

        void run(Partition rows) {
            long since = System.nanoTime();
            ask(rows, 0);
            for (int place = 1; place < replies.length; place++) {
                if (System.nanoTime() - since > STEP_NANOS) {
                    answered(place, RunService.LATER);
                } else {
                    ask(rows, place);
                }
            }
        }

        private void ask(Partition rows, int place) {
            Question<S> question = inquiries.get(place).question();
            try {
                rows.ask(feature, question, reply -> answered(place, reply));
            } catch (RuntimeException | Error exception) {
                InternalErrors.ROUTING.add(exception);
                answered(place, NodeReplies.failed());
            }
        }

        /** Records a reply, which may arrive later from disk; only the first per query counts. */
        private void answered(int place, Reply reply) {
            if (replies[place] != null) {
                return;
            }
            replies[place] = reply;
            open--;
            if (open == 0) {
                onReplies.accept(Arrays.asList(replies));
            }
        }
    }
}

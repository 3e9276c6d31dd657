package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Position;
import io.windlass.kernel.partition.Reply;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks one partition after the other, in rounds, until there is an answer. */
final class GatherRun<S> {
    private final Feature<S> feature;
    private final List<PartitionVerticle> partitions;
    private final Verb.Gathering<S> gathering;
    private final Freshness freshness;
    private final ReplyWay<Reply> onReply;
    private final SortedMap<Integer, Position> seen = new TreeMap<>();
    private int index;

    /**
     * @param partitions the partitions of the feature's group, in order
     * @param onReply returns the reply to the caller
     */
    GatherRun(
            Feature<S> feature,
            List<PartitionVerticle> partitions,
            Verb.Gathering<S> gathering,
            Freshness freshness,
            ReplyWay<Reply> onReply) {
        this.feature = feature;
        this.partitions = partitions;
        this.gathering = gathering;
        this.freshness = freshness;
        this.onReply = onReply;
    }

    void start() {
        askNext();
    }

    private void askNext() {
        while (index < partitions.size() && !gathering.asks(index, partitions.size())) {
            index++;
        }
        if (index == partitions.size()) {
            endRound();
            return;
        }
        boolean isSent =
                partitions
                        .get(index)
                        .read(
                                freshness,
                                here ->
                                        here.ifPresentOrElse(
                                                rows -> onReply.attempt(() -> ask(rows)),
                                                () -> onReply.accept(NodeReplies.behind())));
        if (!isSent) {
            onReply.accept(NodeReplies.full());
        }
    }

    private void ask(Partition rows) {
        rows.ask(feature, gathering.question(index), this::answered);
    }

    private void answered(Reply reply) {
        onReply.attempt(() -> told(reply));
    }

    private void told(Reply reply) {
        if (reply.isAccepted()) {
            reply.positions().forEach(at -> seen.put(at.partition(), at));
            index++;
            askNext();
        } else {
            onReply.accept(reply);
        }
    }

    private void endRound() {
        Optional<Answer> answer = gathering.answer();
        if (answer.isPresent()) {
            onReply.accept(new Reply(answer.get(), List.copyOf(seen.values()), false));
        } else {
            index = 0;
            askNext();
        }
    }
}

package io.windlass.edge.node.routing;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.partition.Position;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Question;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Asks the partitions in rounds until there is an answer: one after the other, or all at once for a
 * joined gathering. Used on the caller's loop, to which the replies come.
 */
final class GatherRun<S> {
    private final int partitions;
    private final Verb.Gathering<S> gathering;
    private final Asker<S> asker;
    private final ReplyWay<Reply> onReply;

    /** The newest reply of each partition that was asked, by its index. */
    private final SortedMap<Integer, Reply> replies = new TreeMap<>();

    private int open;

    /** Asks one partition. */
    @FunctionalInterface
    interface Asker<S> {
        /** Asks the partition at an index for rows that are no older than {@code seen}. */
        void ask(int index, Question<S> question, List<Position> seen, Consumer<Reply> onReply);
    }

    /**
     * @param partitions the number of partitions
     * @param onReply returns the reply to the caller
     */
    GatherRun(int partitions, Verb.Gathering<S> gathering, Asker<S> asker, ReplyWay<Reply> onReply) {
        this.partitions = partitions;
        this.gathering = gathering;
        this.asker = asker;
        this.onReply = onReply;
    }

    void start() {
        if (!gathering.isJoined()) {
            askFrom(0);
            return;
        }
        open = partitions;
        List<BoundLookup<S>> questions =
                IntStream.range(0, partitions).mapToObj(gathering::question).toList();
        for (int index = 0; index < partitions; index++) {
            ask(index, questions.get(index), reply -> joined());
        }
    }

    private void askFrom(int first) {
        OptionalInt next = IntStream.range(first, partitions)
                .filter(index -> gathering.asks(index, partitions))
                .findFirst();
        if (next.isEmpty()) {
            endRound();
            return;
        }
        int index = next.getAsInt();
        ask(index, gathering.question(index), reply -> {
            if (reply.isAccepted()) {
                askFrom(index + 1);
            } else {
                onReply.accept(reply);
            }
        });
    }

    private void ask(int index, Question<S> question, Consumer<Reply> then) {
        List<Position> seen = replies.containsKey(index) ? replies.get(index).positions() : List.of();
        asker.ask(index, question, seen, reply -> {
            replies.put(index, reply);
            onReply.attempt(() -> then.accept(reply));
        });
    }

    private void joined() {
        if (--open == 0) {
            replies.values().stream()
                    .filter(one -> !one.isAccepted())
                    .findFirst()
                    .ifPresentOrElse(onReply, this::endRound);
        }
    }

    private void endRound() {
        Optional<Answer> answer = gathering.answer();
        if (answer.isPresent()) {
            onReply.accept(new Reply(
                    answer.get(),
                    replies.values().stream()
                            .flatMap(one -> one.positions().stream())
                            .toList(),
                    false));
        } else {
            start();
        }
    }
}

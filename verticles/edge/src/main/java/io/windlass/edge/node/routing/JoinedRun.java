package io.windlass.edge.node.routing;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.partition.Position;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.Question;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Asks all partitions at once, in rounds, until there is an answer. Used on the caller's loop, to
 * which the replies come.
 */
final class JoinedRun<S> {
    private final int partitions;
    private final Verb.Gathering<S> gathering;
    private final Asker<S> asker;
    private final ReplyWay<Reply> onReply;
    private final Reply[] replies;
    private int open;

    /** Asks one partition. */
    @FunctionalInterface
    interface Asker<S> {
        /** Asks the partition at an index, whose reply comes back to this loop. */
        void ask(int partition, Question<S> question, Consumer<Reply> onReply);
    }

    /**
     * @param partitions the number of partitions
     * @param onReply returns the reply to the caller
     */
    JoinedRun(
            int partitions, Verb.Gathering<S> gathering, Asker<S> asker, ReplyWay<Reply> onReply) {
        this.partitions = partitions;
        this.gathering = gathering;
        this.asker = asker;
        this.onReply = onReply;
        this.replies = new Reply[partitions];
    }

    void start() {
        open = partitions;
        List<Question<S>> questions =
                IntStream.range(0, partitions).mapToObj(gathering::question).toList();
        for (int i = 0; i < partitions; i++) {
            int partition = i;
            asker.ask(
                    partition,
                    questions.get(partition),
                    reply -> onReply.attempt(() -> answered(partition, reply)));
        }
    }

    private void answered(int partition, Reply reply) {
        replies[partition] = reply;
        open--;
        if (open > 0) {
            return;
        }
        Optional<Reply> refusal =
                Arrays.stream(replies).filter(one -> !one.isAccepted()).findFirst();
        if (refusal.isPresent()) {
            onReply.accept(refusal.get());
            return;
        }
        Optional<Answer> answer = gathering.answer();
        if (answer.isPresent()) {
            List<Position> seen =
                    Arrays.stream(replies).flatMap(one -> one.positions().stream()).toList();
            onReply.accept(new Reply(answer.get(), seen, false));
        } else {
            start();
        }
    }
}

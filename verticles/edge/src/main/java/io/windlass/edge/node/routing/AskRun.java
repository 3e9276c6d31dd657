package io.windlass.edge.node.routing;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks this node's replica of one partition, on its loop. Queries beyond a time slice of a few
 * milliseconds are deferred, to keep the loop responsive and to bound the memory for answers.
 */
final class AskRun<S> {
    private static final long STEP_NANOS = 2_000_000;

    private final Feature<S> feature;
    private final PartitionVerticle partition;
    private final List<Question<S>> questions;
    private final Optional<SharedWait> wait;
    private final Consumer<List<Reply>> onReplies;
    private final Reply[] replies;
    private int open;

    AskRun(
            Feature<S> feature,
            PartitionVerticle partition,
            List<Question<S>> questions,
            Optional<SharedWait> wait,
            Consumer<List<Reply>> onReplies) {
        this.feature = feature;
        this.partition = partition;
        this.questions = questions;
        this.wait = wait;
        this.onReplies = onReplies;
        this.replies = new Reply[questions.size()];
        this.open = replies.length;
    }

    /** Any thread. */
    void start(Freshness freshness) {
        partition.read(
                freshness,
                here -> here.ifPresentOrElse(this::run, () -> refuse(NodeReplies.unread(partition))),
                () -> refuse(NodeReplies.full()));
    }

    private void refuse(Reply reply) {
        onReplies.accept(NodeReplies.repeated(replies.length, reply));
    }

    private void run(Partition rows) {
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
        try {
            rows.ask(feature, new Asked(questions.get(place)), reply -> answered(place, reply));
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

    /** A question that waits for news only as long as its caller does, and as the replica stays. */
    private final class Asked implements Question<S> {
        private final Question<S> question;

        Asked(Question<S> question) {
            this.question = question;
        }

        @Override
        public void need(S committed) {
            question.need(committed);
        }

        @Override
        public Finding<S> ask(S committed, Moment now) {
            if (!partition.isLocal()) {
                return new Finding.Found<>(NodeReplies.behind().answer());
            }
            return limited(question.ask(committed, now));
        }

        private Finding<S> limited(Finding<S> finding) {
            if (finding instanceof Finding.Traced<S> traced) {
                return new Finding.Traced<>(log -> traced.trace().read(log).andThen(this::limited), traced.givesWay());
            }
            if (!(finding instanceof Finding.Awaited<S> awaited)) {
                return finding;
            }
            if (wait.filter(SharedWait::hasEnded).isPresent()) {
                return new Finding.Found<>(awaited.otherwise());
            }
            Finding.News news = awaited.news().or(partition.watches()::awaitDeparture);
            return new Finding.Awaited<>(
                    wait.map(shared -> news.or(shared::await)).orElse(news), awaited.waitNanos(), awaited.otherwise());
        }
    }
}

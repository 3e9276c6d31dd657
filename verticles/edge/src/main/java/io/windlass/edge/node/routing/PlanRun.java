package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Position;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the steps of one {@link Plan}. Used on the caller's loop. */
final class PlanRun<S> {
    private static final Answer SUCCESS = Answer.done(out -> {});

    private final Feature<S> feature;
    private final Questions questions;
    private final Forwarding forwarding;
    private final ReplyWay<Reply> onReply;
    private final List<PartitionVerticle> partitions;
    private final Mailbox<Runnable> home;
    private final Map<Integer, Position> positions = new TreeMap<>();

    PlanRun(
            Feature<S> feature,
            Questions questions,
            Forwarding forwarding,
            ReplyWay<Reply> onReply) {
        this.feature = feature;
        this.questions = questions;
        this.forwarding = forwarding;
        this.onReply = onReply;
        this.partitions = questions.groups().of(feature);
        this.home = questions.callers().home();
    }

    /** The plan that was read, or one that reports why the request is malformed. */
    static <S> Plan<S> orRefusal(Read<Plan<S>> read) {
        return read instanceof Read.Good<Plan<S>> good
                ? good.value()
                : partitions -> new Plan.Done<>(((Read.Bad<Plan<S>>) read).why());
    }

    void start(Plan<S> plan) {
        onReply.attempt(() -> run(plan.begin(partitions.size())));
    }

    /** Goes through the mailbox, so that a long plan does not deepen the stack. */
    private void resume(Supplier<Plan.Step<S>> next) {
        home.put(() -> onReply.attempt(() -> run(next.get())));
    }

    private void run(Plan.Step<S> step) {
        if (step instanceof Plan.Ask<S> ask) {
            ask(ask);
        } else if (step instanceof Plan.Submit<S> submit) {
            forwarding.deliver(
                    feature,
                    partitions.get(submit.partition()),
                    submit.command(),
                    reply -> answered(List.of(reply), submit.then()));
        } else if (step instanceof Plan.Call<S> call) {
            call.call().accept(this::resume);
        } else {
            Answer answer = ((Plan.Done<S>) step).answer();
            onReply.accept(new Reply(answer, List.copyOf(positions.values()), false));
        }
    }

    private void ask(Plan.Ask<S> step) {
        if (step.questions().isEmpty()) {
            resume(() -> step.then().apply(SUCCESS));
            return;
        }
        SharedWait wait = new SharedWait();
        List<Reply> replies = new ArrayList<>();
        Consumer<Reply> onPart =
                reply -> {
                    wait.end();
                    replies.add(reply);
                    if (replies.size() == step.questions().size()) {
                        answered(replies, step.then());
                    }
                };
        for (Map.Entry<Integer, Question<S>> one : step.questions().entrySet()) {
            PartitionVerticle partition = partitions.get(one.getKey());
            questions.ask(feature, partition, wait.join(one.getValue()), Freshness.NEWEST, onPart);
        }
    }

    private void answered(List<Reply> replies, Function<Answer, Plan.Step<S>> then) {
        replies.forEach(
                reply -> reply.positions().forEach(at -> positions.put(at.partition(), at)));
        Reply decisive =
                replies.stream()
                        .filter(reply -> !reply.isAccepted())
                        .findFirst()
                        .orElse(replies.get(0));
        resume(() -> then.apply(decisive.answer()));
    }
}

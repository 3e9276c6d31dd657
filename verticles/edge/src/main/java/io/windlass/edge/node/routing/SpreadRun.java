package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Broadcast;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Serves the steps of a {@link Broadcast}. Used on the caller's loop. */
final class SpreadRun<S> {
    private static final long PAUSE_NANOS = 2_000_000;
    private static final long PAUSE_NANOS_MAX = 128_000_000;

    private final Submissions submissions;
    private final Feature<S> feature;
    private final Verb.Intent<S> intent;
    private final Broadcast<S> spread;
    private final List<PartitionVerticle> partitions;
    private final ReplyWay<Reply> way;
    private final long deadlineNanos;

    SpreadRun(
            Submissions submissions,
            Feature<S> feature,
            Verb.Intent<S> intent,
            ReplyWay<Reply> way) {
        this.submissions = submissions;
        this.feature = feature;
        this.intent = intent;
        this.spread = intent.spread().orElseThrow();
        this.partitions = submissions.groups().of(feature);
        this.way = way;
        this.deadlineNanos = System.nanoTime() + partitions.get(0).settings().limits().waitNanos();
    }

    void start() {
        spread.before().ifPresentOrElse(check -> ask(check, this::checked), this::submit);
    }

    private void checked(Reply reply) {
        if (reply.isAccepted()) {
            submit();
        } else {
            way.accept(reply);
        }
    }

    /** Until an upgrade has raised the format, the intent's plain command does the work. */
    private void submit() {
        if (submissions.forwarding().peers().readableFormat() == Formats.FIRST) {
            submit(intent.command(), this::decided);
            return;
        }
        submit(
                spread.command(partitions.size(), partitions.get(0).settings().number()),
                reply -> {
                    if (reply.answer().equals(FormatFeature.TOO_NEW)) {
                        submit(intent.command(), this::decided);
                    } else {
                        decided(reply);
                    }
                });
    }

    private void submit(Command<S> command, Consumer<Reply> then) {
        submissions.deliver(
                feature,
                new Verb.Intent<>(intent.route(), command),
                reply -> way.attempt(() -> then.accept(reply)));
    }

    private void decided(Reply reply) {
        await(reply, PAUSE_NANOS);
    }

    private void await(Reply decided, long pauseNanos) {
        Optional<Verb.Asking<S>> after =
                decided.answer() instanceof Answer.Accepted accepted
                        ? spread.after(accepted)
                        : Optional.empty();
        after.ifPresentOrElse(
                asking -> ask(asking, reply -> read(decided, reply, pauseNanos)),
                () -> way.accept(decided));
    }

    private void read(Reply decided, Reply reply, long pauseNanos) {
        if (!(reply.answer() instanceof Unavailable)) {
            way.accept(reply);
        } else if (System.nanoTime() - deadlineNanos >= 0) {
            way.accept(Reply.of(Broadcast.UNDER_WAY));
        } else {
            Runnable again = () -> await(decided, Math.min(2 * pauseNanos, PAUSE_NANOS_MAX));
            submissions.forwarding().callers().home().later(() -> way.attempt(again), pauseNanos);
        }
    }

    private void ask(Verb.Asking<S> asking, Consumer<Reply> then) {
        submissions
                .questions()
                .ask(
                        feature,
                        Read.good(asking),
                        Freshness.NEWEST,
                        reply -> way.attempt(() -> then.accept(reply)));
    }
}

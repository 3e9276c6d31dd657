package io.windlass.edge.node.routing;

import io.windlass.edge.cluster.relay.Origin;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.MissingKeyException;
import io.windlass.kernel.query.Survey;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Serves one request to an endpoint or a page. It is served once more if this node's shared tables
 * were behind, and relayed if it needs a replica that this node lacks. Used on the caller's loop.
 */
record CallRun<S>(
        NodeService service,
        Submissions submissions,
        Feature<S> feature,
        Verb<S> verb,
        Request request,
        Consumer<Reply> onReply) {
    void start() {
        attempt(reply -> {
            if (SharedTable.STALE.equals(reply.answer())) {
                ReplyWay<Reply> way = callers().home(onReply);
                way.attempt(() -> service.align(feature, callers().home(areAlike -> attempt(way), false)));
            } else if (Unavailable.SPLITTING.equals(reply.answer())) {
                Runnable again = () -> attempt(onReply);
                if (!submissions.isFounding(feature, again, onReply)) {
                    again.run();
                }
            } else {
                onReply.accept(reply);
            }
        });
    }

    private ReplyMailboxes callers() {
        return submissions.forwarding().callers();
    }

    private void attempt(Consumer<Reply> then) {
        ReplyWay<Reply> end = callers().home(then);
        ReplyWay<Reply> way = callers().home(reply -> {
            if (NodeReplies.ELSEWHERE.equals(reply.answer())) {
                end.attempt(() -> relay(reply, end));
            } else {
                end.accept(reply);
            }
        });
        way.attempt(() -> {
            try {
                serve(way);
            } catch (MissingKeyException locked) {
                way.accept(Reply.of(locked.answer()));
            }
        });
    }

    private void serve(ReplyWay<Reply> way) {
        switch (verb) {
            case Verb.Submit<S> submit ->
                submissions.submit(feature, submit.reader().read(request), way);
            case Verb.Ask<S> ask -> read((freshness, then) -> run(ask.reader().read(request), freshness, then), way);
            case Verb.Run<S> run -> run(run.reader().read(request), Freshness.NEWEST, way);
            case Verb.Watch<S> watch ->
                run(watch.reader().read(request).then(watching -> Read.good(watching.first())), Freshness.NEWEST, way);
            case Verb.AtDesk<S> atDesk -> service.desks().ask(feature, atDesk, request, way);
            default -> read((freshness, then) -> scan((Verb.Scan<S>) verb, freshness, then), way);
        }
    }

    private void run(Read<? extends Verb.Asking<S>> read, Freshness freshness, ReplyWay<Reply> way) {
        if (read instanceof Read.Good<? extends Verb.Asking<S>> good) {
            BooleanSupplier hasLeft = verb instanceof Verb.Ask<S> ? request::isAbandoned : () -> false;
            submissions.ask(feature, good.value(), freshness, hasLeft, way);
        } else {
            way.accept(Reply.of(((Read.Bad<?>) read).why()));
        }
    }

    private void scan(Verb.Scan<S> scan, Freshness freshness, ReplyWay<Reply> way) {
        Optional<Plan<S>> plan = scan.plan().apply(request);
        if (plan.isPresent()) {
            submissions.ask(feature, plan.get(), freshness, request::isAbandoned, way);
        } else {
            Survey<?> survey = scan.survey().apply(request);
            Questions questions = submissions.questions();
            questions
                    .scans()
                    .admit(
                            request.tenant(),
                            request::isAbandoned,
                            way,
                            admitted -> ScanRun.start(
                                    questions, survey, submissions.groups().of(feature), freshness, admitted));
        }
    }

    private void read(BiConsumer<Freshness, ReplyWay<Reply>> query, ReplyWay<Reply> way) {
        Freshness freshness = Freshness.of(request);
        query.accept(freshness, callers().home(reply -> {
            if (!freshness.isStrong() && needsConfirmation(reply.answer(), freshness)) {
                way.attempt(() -> query.accept(Freshness.NEWEST, way));
            } else if (freshness.equals(Freshness.ANY) && deniesMoney(reply.answer()) && isStale()) {
                way.attempt(() -> query.accept(Freshness.UNLESS_STALE, way));
            } else {
                way.accept(reply);
            }
        }));
    }

    /**
     * Other replicas may be ahead of this one, so a strong read confirms that a position is unknown. It also confirms a
     * 404 about money, since a client that believes it pays again.
     */
    private boolean needsConfirmation(Answer answer, Freshness freshness) {
        if (deniesMoney(answer)) {
            return freshness.consistency() == Freshness.Consistency.SESSION
                    && submissions.groups().of(feature).stream().anyMatch(PartitionVerticle::hasPeers);
        }
        return answer instanceof Malformed why && why.code().equals(Malformed.UNKNOWN_POSITION);
    }

    private boolean deniesMoney(Answer answer) {
        return answer instanceof Rejected rejected
                && rejected.rejection().status() == 404
                && feature.group().equals("money");
    }

    private boolean isStale() {
        return submissions.groups().of(feature).stream()
                .anyMatch(one -> one.staleness().isStale());
    }

    private void relay(Reply elsewhere, Consumer<Reply> then) {
        Optional<Origin> origin = Origin.of(request);
        if (origin.isEmpty()) {
            then.accept(Reply.of(elsewhere.answer()));
            return;
        }
        PartitionVerticle partition = submissions
                .groups()
                .numbered(elsewhere.positions().get(0).partition())
                .orElseThrow();
        var task = new RelayTasks.Call<>(
                feature, origin.get(), verb instanceof Verb.Ask<S> || verb instanceof Verb.Watch<S>);
        submissions
                .questions()
                .relay()
                .get()
                .of(
                        partition,
                        task,
                        found -> then.accept(RelayTasks.Call.reply(found)),
                        why -> then.accept(Reply.of(why)))
                .start();
    }
}

package io.windlass.edge.node.routing;

import io.vertx.core.Future;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.EmptyPartition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.query.Finding;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Serves a request to a group that no node has created, so that a read does not fix its number of partitions. Used on
 * the caller's loop.
 *
 * @param partitions the numbers that its partitions would get
 * @param reads bounds the reads of files and of other servers, as a partition would
 */
record EmptyGroupRun<S>(
        NodeService service,
        ReplyMailboxes callers,
        Feature<S> feature,
        EmptyPartition<S> rows,
        List<Integer> partitions,
        TaskLimit reads) {
    /** No commit can wake a long poll, so it ends early. */
    private static final long WAIT_NANOS_MAX = 500_000_000;

    /** Whether a request of this verb may get by without a write. */
    static boolean serves(Verb<?> verb) {
        return verb instanceof Verb.AtDesk<?> desk ? desk.whenEmpty().isPresent() : !(verb instanceof Verb.Submit<?>);
    }

    void call(Verb<S> verb, Request request, ReplyWay<Reply> way) {
        switch (verb) {
            case Verb.Ask<S> ask -> run(ask.reader().read(request), way);
            case Verb.Run<S> run -> run(run.reader().read(request), way);
            case Verb.Watch<S> watch ->
                run(watch.reader().read(request).then(watching -> Read.good(watching.first())), way);
            case Verb.Scan<S> scan ->
                scan.plan()
                        .apply(request)
                        .ifPresentOrElse(
                                plan -> run(Read.good(plan), way),
                                () -> way.accept(reply(
                                        rows.scan(partitions, scan.survey().apply(request)))));
            default -> way.accept(Reply.of(((Verb.AtDesk<S>) verb).whenEmpty().orElseThrow()));
        }
    }

    void run(Read<? extends Verb.Asking<S>> read, ReplyWay<Reply> way) {
        if (!(read instanceof Read.Good<? extends Verb.Asking<S>> good)) {
            way.accept(Reply.of(((Read.Bad<?>) read).why()));
        } else if (good.value() instanceof Verb.Inquiry<S> inquiry) {
            ask(inquiry, way);
        } else {
            step(((Plan<S>) good.value()).begin(partitions.size()), way);
        }
    }

    void askAll(List<Read<Verb.Inquiry<S>>> inquiries, Consumer<List<Reply>> onReplies) {
        List<Future<Reply>> replies = inquiries.stream()
                .map(read -> Future.<Reply>future(reply -> {
                    ReplyWay<Reply> way = callers.home(reply::complete);
                    way.attempt(() -> run(read, way));
                }))
                .toList();
        Future.all(replies).onSuccess(all -> onReplies.accept(all.list()));
    }

    private void ask(Verb.Inquiry<S> inquiry, ReplyWay<Reply> way) {
        OptionalInt index = inquiry.route().partition(partitions.size());
        if (index.isEmpty()) {
            way.accept(NodeReplies.across());
            return;
        }
        Finding<S> finding = rows.ask(partitions.get(index.getAsInt()), inquiry.question());
        if (finding instanceof Finding.Later<S> later) {
            reads.tryStart(() -> Future.<Answer>future(read -> later.source().accept(read::complete)))
                    .ifPresentOrElse(
                            read -> read.onComplete(answer -> way.accept(reply(answer)), way::fail),
                            () -> way.accept(NodeReplies.full()));
        } else if (finding instanceof Finding.Awaited<S> awaited) {
            callers.home()
                    .later(() -> way.accept(reply(awaited.otherwise())), Math.min(WAIT_NANOS_MAX, awaited.waitNanos()));
        } else {
            way.accept(reply(((Finding.Found<S>) finding).answer()));
        }
    }

    /** The first step that needs a log creates the group, and the plan continues there. */
    private void step(Plan.Step<S, Answer> step, ReplyWay<Reply> way) {
        if (!(step instanceof Plan.Pending<S, Answer> pending)) {
            way.accept(reply(step.answer()));
            return;
        }
        Mailbox<Runnable> home = callers.home();
        Consumer<Answer> resume =
                answer -> home.put(() -> way.attempt(() -> step(pending.next().apply(answer), way)));
        switch (pending.action()) {
            case Plan.Ask<S> ask ->
                askAll(
                        ask.inquiries().stream().map(Read::good).toList(),
                        replies -> resume.accept(PlanRun.decisive(replies).answer()));
            case Plan.Call<S> call -> call.work().accept(() -> resume.accept(Plan.OK));
            case Plan.Reserve<S> _ -> resume.accept(Plan.OK);
            default -> service.runInGroup(feature, count -> pending, way);
        }
    }

    private Reply reply(Answer answer) {
        return new Reply(
                answer,
                partitions.stream().map(number -> new Position(number, 0)).toList(),
                false);
    }
}

package io.windlass.edge.node.routing;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One scan: freezes all partitions at once, and reads their cuts on workers of the nodes that have
 * them. Used on the caller's loop.
 */
final class ScanRun {

    private ScanRun() {}

    @SuppressWarnings("unchecked") // The parts are those of this survey.
    static <P> void start(
            Questions questions,
            Survey<P> survey,
            List<PartitionVerticle> partitions,
            Freshness freshness,
            ReplyWay<Reply> onReply) {
        List<Future<RelayTasks.Found>> all = new ArrayList<>();
        for (PartitionVerticle partition : partitions) {
            Promise<RelayTasks.Found> found = Promise.promise();
            all.add(found.future());
            part(
                    questions,
                    survey,
                    partition,
                    freshness,
                    questions.callers().home(found::complete, failed(NodeReplies.failed())));
        }
        Future.all(all).onSuccess(done -> {
            List<RelayTasks.Found> found = all.stream().map(Future::result).toList();
            Optional<Reply> refusal = found.stream()
                    .map(RelayTasks.Found::reply)
                    .filter(one -> !one.isAccepted())
                    .findFirst();
            if (refusal.isPresent()) {
                onReply.accept(refusal.get());
                return;
            }
            List<Position> positions = found.stream()
                    .flatMap(one -> one.reply().positions().stream())
                    .toList();
            List<P> parts =
                    found.stream().map(one -> (P) one.result().orElseThrow()).toList();
            questions
                    .vertx()
                    .executeBlocking(() -> survey.join(parts), false)
                    .onSuccess(answer -> onReply.accept(new Reply(answer, positions, false)))
                    .onFailure(onReply::fail);
        });
    }

    /** Reads the part of one partition; {@code onPart} is called on any thread. */
    static void part(
            Questions questions,
            Survey<?> survey,
            PartitionVerticle partition,
            Freshness freshness,
            Consumer<RelayTasks.Found> onPart) {
        if (!partition.isLocal()) {
            questions
                    .relay()
                    .get()
                    .of(
                            partition,
                            new RelayTasks.Scan(survey, freshness),
                            onPart,
                            why -> onPart.accept(failed(Reply.of(why))))
                    .start();
            return;
        }
        ReplyWay<RelayTasks.Found> way = questions.callers().home(onPart, failed(NodeReplies.failed()));
        Mailbox<Runnable> home = questions.callers().home();
        BiConsumer<Cut, Moment> onCut =
                (cut, moment) -> home.put(() -> read(questions.vertx(), survey, cut, moment, way));
        Consumer<Partition> freeze = rows -> way.attempt(() -> onCut.accept(rows.cut(), rows.committed()));
        partition.read(
                freshness,
                here -> here.ifPresentOrElse(freeze, () -> way.accept(failed(NodeReplies.unread(partition)))),
                () -> way.accept(failed(NodeReplies.full())));
    }

    private static void read(Vertx vertx, Survey<?> survey, Cut cut, Moment moment, ReplyWay<RelayTasks.Found> way) {
        // In order, so that a scan of many partitions takes one worker and not all of them.
        vertx.executeBlocking(() -> survey.part(cut, moment), true)
                .onComplete(done -> cut.release())
                .onSuccess(part -> way.accept(new RelayTasks.Found(Reply.at(Answer.done(), moment), Optional.of(part))))
                .onFailure(way::fail);
    }

    private static RelayTasks.Found failed(Reply reply) {
        return new RelayTasks.Found(reply, Optional.empty());
    }
}

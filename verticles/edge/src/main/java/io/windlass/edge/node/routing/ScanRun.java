package io.windlass.edge.node.routing;

import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Position;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import java.util.ArrayList;
import java.util.List;

/** One scan: freezes every partition in turn, then reads the cuts on a worker. */
final class ScanRun<P> {
    private final Vertx vertx;
    private final Survey<P> survey;
    private final List<PartitionVerticle> partitions;
    private final Freshness freshness;
    private final List<Frozen> frozen = new ArrayList<>();

    private record Frozen(Cut cut, Moment moment) {}

    /** The scan that a request to an endpoint asks for. */
    static ScanRun<?> of(
            Vertx vertx, Verb.Scan<?> scan, Request request, List<PartitionVerticle> partitions) {
        Survey<?> survey = scan.survey().apply(request);
        return new ScanRun<>(vertx, survey, partitions, Freshness.of(request));
    }

    private ScanRun(
            Vertx vertx,
            Survey<P> survey,
            List<PartitionVerticle> partitions,
            Freshness freshness) {
        this.vertx = vertx;
        this.survey = survey;
        this.partitions = partitions;
        this.freshness = freshness;
    }

    void start(ReplyWay<Reply> onReply) {
        freezeNext(onReply);
    }

    private void freezeNext(ReplyWay<Reply> onReply) {
        if (frozen.size() == partitions.size()) {
            vertx.executeBlocking(this::read, false)
                    .onSuccess(onReply::accept)
                    .onFailure(exception -> onReply.fail(exception));
            return;
        }
        boolean isSent =
                partitions
                        .get(frozen.size())
                        .read(
                                freshness,
                                here ->
                                        here.ifPresentOrElse(
                                                rows ->
                                                        onReply.attempt(
                                                                () -> freeze(rows, onReply)),
                                                () -> onReply.accept(NodeReplies.behind())));
        if (!isSent) {
            onReply.accept(NodeReplies.full());
        }
    }

    private void freeze(Partition partition, ReplyWay<Reply> onReply) {
        partition.cut(
                (cut, moment) -> {
                    frozen.add(new Frozen(cut, moment));
                    freezeNext(onReply);
                });
    }

    private Reply read() {
        List<P> parts =
                frozen.stream().map(part -> survey.part(part.cut(), part.moment())).toList();
        List<Position> positions = frozen.stream().map(part -> Position.of(part.moment())).toList();
        return new Reply(survey.join(parts), positions, false);
    }
}

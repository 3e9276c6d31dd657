package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.format.SplitState;
import io.windlass.kernel.format.SplitState.InspectSplit;
import io.windlass.kernel.format.SplitState.MarkSplit;
import io.windlass.kernel.format.SplitState.Report;
import io.windlass.kernel.format.SplitState.Stage;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.rule.Command;
import io.windlass.server.config.PartitionGroup;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Marks the stages of a split in the partitions of a group, and waits until they have drained. */
record SplitCommands(SplitNode node) {
    /** Requests wait at most so long for messages in flight, in each attempt. */
    static final long DRAIN_MILLIS = 3_000;

    private static final long LOOK_MILLIS = 5;

    /** Pauses all partitions, and completes when nothing is in flight between them. */
    Future<Void> pause(PartitionGroup group, MarkSplit pause) {
        Future<?> end = node.timer(DRAIN_MILLIS);
        return SplitNode.until(
                end,
                Future.all(group.numbers().stream()
                                .map(number -> submit(number, pause))
                                .toList())
                        .compose(done -> drain(group, pause.attempt(), List.of(), end)));
    }

    /** Partitions answer at different times. Nothing is in flight if all are drained twice, at the same positions. */
    private Future<Void> drain(PartitionGroup group, long attempt, List<Position> before, Future<?> end) {
        List<Future<Reply>> replies = group.numbers().stream()
                .map(number -> accepted(number, new InspectSplit()))
                .toList();
        return Future.all(replies).compose(all -> {
            if (end.isComplete()) {
                return Future.failedFuture(new TimeoutException());
            }
            List<Report> reports = replies.stream()
                    .map(reply -> Report.of(reply.result().answer()))
                    .toList();
            boolean isWhole = reports.get(0).isByWholeIds();
            if (reports.stream().anyMatch(report -> report.isByWholeIds() != isWhole)
                    || replies.stream()
                                    .map(reply -> Math.max(
                                            0, AnswerNumbers.of(reply.result().answer(), SplitState.WHOLE_FROM)))
                                    .distinct()
                                    .count()
                            > 1) {
                return Future.failedFuture("the partitions differ in their format: send POST /v1/cluster/format again");
            }
            if (!reports.stream().allMatch(new Report(attempt, Stage.PAUSED, true, isWhole)::equals)) {
                return node.timer(LOOK_MILLIS).compose(due -> drain(group, attempt, List.of(), end));
            }
            List<Position> now = replies.stream()
                    .map(reply -> reply.result().positions().get(0))
                    .toList();
            return now.equals(before) ? Future.succeededFuture() : drain(group, attempt, now, end);
        });
    }

    Future<Report> submit(int partition, MarkSplit command) {
        return accepted(partition, command).map(reply -> Report.of(reply.answer()));
    }

    private Future<Reply> accepted(int partition, Command<Formats> command) {
        return node.submit(partition, command)
                .compose(reply -> reply.isAccepted()
                        ? Future.succeededFuture(reply)
                        : Future.failedFuture("partition " + partition + ": "
                                + (reply.answer() instanceof Unavailable why
                                        ? why.detail()
                                        : ((Malformed) reply.answer()).detail())));
    }
}

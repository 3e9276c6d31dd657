package io.windlass.server.partitions;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.format.FormatFeature;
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
import io.windlass.server.partitions.SplitNotice.Step;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the splits of the groups whose lowest partition this node leads through the stages of {@link SplitState}. Every
 * step can be repeated, so the next leader goes on from the logged stage. Used on the loop of the node's partitions.
 */
final class SplitDriver {
    private static final Logger LOG = LoggerFactory.getLogger(SplitDriver.class);

    /** Requests wait at most so long for messages in flight, in each attempt. */
    private static final Duration DRAIN_TIME = Duration.ofSeconds(3);

    private static final long PERIOD_NANOS = 50_000_000;
    private static final long LOOK_MILLIS = 5;
    private static final long RETRY_MILLIS = 2_000;
    private static final int ATTEMPTS_MAX = 5;

    /** No attempt has this number, so the command only reads the stage. */
    static final MarkSplit READ_STAGE = new MarkSplit(0, Stage.OPEN, 0);

    private final Context context;
    private final NodeService service;
    private final SplitSteps nodes;
    private final Set<PartitionGroup> driven = new HashSet<>();
    private final Map<PartitionGroup, Failure> failures = new HashMap<>();

    private record Failure(int attempts, String reason) {}

    SplitDriver(Context context, NodeService service, SplitSteps nodes) {
        this.context = context;
        this.service = service;
        this.nodes = nodes;
    }

    /** Follows the stage of a group whenever this node leads {@code lowest}. */
    void watch(PartitionGroup group, PartitionVerticle lowest) {
        lowest.schedule(wakeups -> wakeups.add(FormatFeature.ONLY, PERIOD_NANOS, (partition, deadlines) -> {
            if (partition.committed(FormatFeature.ONLY).split().stage() != Stage.OPEN) {
                deadlines.get().again();
                context.runOnContext(nothing -> drive(group));
            }
        }));
    }

    private void drive(PartitionGroup group) {
        if (driven.add(group)) {
            submit(group.first(), READ_STAGE)
                    .compose(now -> advance(group, now))
                    .onFailure(why -> LOG.info("the split of {} waits: {}", group.name(), why.getMessage()))
                    .onComplete(any -> driven.remove(group));
        }
    }

    private Future<?> advance(PartitionGroup group, Report now) {
        Function<Stage, MarkSplit> mark = stage -> new MarkSplit(now.attempt(), stage, 2 * group.partitions());
        Function<Stage, Future<?>> enter =
                stage -> submit(group.first(), mark.apply(stage)).compose(next -> advance(group, next));
        return switch (now.stage()) {
            case REQUESTED ->
                tell(group, Step.PREPARING)
                        .compose(done -> tell(group, Step.DRAINING))
                        .compose(done -> enter.apply(Stage.PAUSED));
            case PAUSED ->
                pause(group, mark.apply(Stage.PAUSED)).transform(drained -> {
                    if (drained.failed()) {
                        fail(group, drained.cause());
                    }
                    return enter.apply(drained.failed() ? Stage.ABORTING : Stage.DECIDED);
                });
            case DECIDED -> tell(group, Step.FORKING);
            case ABORTING -> resume(group, mark.apply(Stage.OPEN));
            case OPEN -> Future.succeededFuture();
        };
    }

    private Future<Void> pause(PartitionGroup group, MarkSplit pause) {
        long end = System.nanoTime() + DRAIN_TIME.toNanos();
        return tell(group, Step.DRAINING)
                .compose(done -> Future.all(group.numbers().stream()
                        .map(number -> submit(number, pause))
                        .toList()))
                .compose(done -> drain(group, pause.attempt(), List.of(), end))
                .timeout(DRAIN_TIME.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Partitions answer at different times. Nothing is in flight if all are drained twice, at the same positions. */
    private Future<Void> drain(PartitionGroup group, long attempt, List<Position> before, long endNanos) {
        List<Future<Reply>> replies = group.numbers().stream()
                .map(number -> accepted(number, new InspectSplit()))
                .toList();
        Report drained = new Report(attempt, Stage.PAUSED, true);
        return Future.all(replies).compose(all -> {
            if (System.nanoTime() - endNanos > 0) {
                return Future.failedFuture(new TimeoutException());
            }
            if (!replies.stream()
                    .allMatch(reply -> Report.of(reply.result().answer()).equals(drained))) {
                return context.owner().timer(LOOK_MILLIS).compose(due -> drain(group, attempt, List.of(), endNanos));
            }
            List<Position> now = replies.stream()
                    .map(reply -> reply.result().positions().get(0))
                    .toList();
            return now.equals(before) ? Future.succeededFuture() : drain(group, attempt, now, endNanos);
        });
    }

    private void fail(PartitionGroup group, Throwable cause) {
        String reason = cause instanceof TimeoutException
                ? "the requests between partitions did not end within " + DRAIN_TIME.toSeconds() + " s"
                : cause.getMessage();
        LOG.warn("an attempt to split {} is given up: {}", group.name(), reason);
        failures.merge(group, new Failure(1, reason), (old, one) -> new Failure(old.attempts + 1, reason));
    }

    /** The lowest partition opens last, so that a new leader knows that others may be paused. */
    private Future<?> resume(PartitionGroup group, MarkSplit open) {
        Failure failure = failures.getOrDefault(group, new Failure(0, "the leader has changed"));
        boolean isLast = failure.attempts >= ATTEMPTS_MAX;
        Future<?> others = Future.all(group.numbers().stream()
                .skip(1)
                .map(number -> submit(number, open))
                .toList());
        return others.timeout(RETRY_MILLIS, TimeUnit.MILLISECONDS)
                .transform(any -> nodes.tell(new SplitNotice(
                        group.name(), group.generation(), isLast ? Step.FAILED : Step.WAITING, failure.reason)))
                .compose(done -> others)
                .compose(done -> {
                    if (isLast) {
                        failures.remove(group);
                        return submit(group.first(), open);
                    }
                    return context.owner()
                            .timer(RETRY_MILLIS)
                            .compose(due -> submit(
                                    group.first(),
                                    new MarkSplit(open.attempt() + 1, Stage.REQUESTED, open.partitions())));
                });
    }

    /** A node that misses a notice follows later, so only the request for a split needs all of them. */
    private Future<String> tell(PartitionGroup group, Step step) {
        return nodes.tell(SplitNotice.of(group, step));
    }

    Future<Report> submit(int partition, MarkSplit command) {
        return accepted(partition, command).map(reply -> Report.of(reply.answer()));
    }

    private Future<Reply> accepted(int partition, Command<Formats> command) {
        return service.splits()
                .submit(partition, command)
                .compose(reply -> reply.isAccepted()
                        ? Future.succeededFuture(reply)
                        : Future.failedFuture("partition " + partition + ": "
                                + (reply.answer() instanceof Unavailable why
                                        ? why.detail()
                                        : ((Malformed) reply.answer()).detail())));
    }
}

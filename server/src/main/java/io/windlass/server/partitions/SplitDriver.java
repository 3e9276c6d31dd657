package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.SplitState;
import io.windlass.kernel.format.SplitState.MarkSplit;
import io.windlass.kernel.format.SplitState.Report;
import io.windlass.kernel.format.SplitState.Stage;
import io.windlass.kernel.job.Wakeups;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.partitions.SplitNotice.Step;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the splits of the groups whose lowest partition this node leads through the stages of {@link SplitState}. Every
 * step can be repeated, so the next leader goes on from the logged stage. Used on the loop of the node's partitions.
 */
public final class SplitDriver {
    private static final Logger LOG = LoggerFactory.getLogger(SplitDriver.class);

    private static final long PERIOD_NANOS = 50_000_000;
    private static final long RETRY_MILLIS = 2_000;
    private static final int ATTEMPTS_MAX = 5;

    private final SplitNode node;
    private final SplitCommands commands;
    private final Set<PartitionGroup> driven = new HashSet<>();
    private final Map<PartitionGroup, Failure> failures = new HashMap<>();

    private record Failure(int attempts, String reason) {}

    public SplitDriver(SplitNode node) {
        this.node = node;
        this.commands = new SplitCommands(node);
    }

    /** Follows the stage of a group whenever this node leads its lowest partition, on whose loop this is called. */
    public void watch(PartitionGroup group, Wakeups lowest) {
        lowest.add(FormatFeature.ONLY, PERIOD_NANOS, (partition, deadlines) -> {
            if (partition.committed(FormatFeature.ONLY).split().stage() != Stage.OPEN) {
                deadlines.get().again();
                node.execute(() -> drive(group));
            }
        });
    }

    private void drive(PartitionGroup group) {
        if (driven.add(group)) {
            commands.submit(group.first(), SplitState.READ_STAGE)
                    .compose(now -> advance(group, now))
                    .onFailure(why -> LOG.info("the split of {} waits: {}", group.name(), why.getMessage()))
                    .onComplete(any -> driven.remove(group));
        }
    }

    private Future<?> advance(PartitionGroup group, Report now) {
        Function<Stage, MarkSplit> mark = stage -> new MarkSplit(now.attempt(), stage, 2 * group.partitions());
        Function<Stage, Future<?>> enter =
                stage -> commands.submit(group.first(), mark.apply(stage)).compose(next -> advance(group, next));
        return switch (now.stage()) {
            case REQUESTED -> tell(group, Step.DRAINING).compose(done -> enter.apply(Stage.PAUSED));
            case PAUSED ->
                tell(group, Step.DRAINING)
                        .compose(done -> commands.pause(group, mark.apply(Stage.PAUSED)))
                        .transform(drained -> {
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

    private void fail(PartitionGroup group, Throwable cause) {
        String reason = cause instanceof TimeoutException
                ? "the requests between partitions did not end within " + SplitCommands.DRAIN_MILLIS + " ms"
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
                .map(number -> commands.submit(number, open))
                .toList());
        return SplitNode.until(node.timer(RETRY_MILLIS), others)
                .transform(any -> node.tell(new SplitNotice(
                        group.name(), group.generation(), isLast ? Step.FAILED : Step.WAITING, failure.reason)))
                .compose(done -> others)
                .compose(done -> {
                    if (isLast) {
                        failures.remove(group);
                        return commands.submit(group.first(), open);
                    }
                    return node.timer(RETRY_MILLIS)
                            .compose(due -> commands.submit(
                                    group.first(),
                                    new MarkSplit(open.attempt() + 1, Stage.REQUESTED, open.partitions())));
                });
    }

    private Future<?> tell(PartitionGroup group, Step step) {
        return node.tell(SplitNotice.of(group, step));
    }
}

package io.windlass.edge.node.signals;

import io.vertx.core.Closeable;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SignalFeature;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.signal.DeskAddress;
import io.windlass.kernel.signal.SignalBatch;
import io.windlass.kernel.signal.ViewLines;
import java.util.List;
import java.util.Optional;

/**
 * Runs a feature's signal view for one partition, for as long as this node leads it. Used on the
 * partition's loop, except for {@link #take}.
 */
final class ViewRun<S> {
    private static final long TURN_MILLIS = 50;

    private final Feature<S> feature;
    private final int index;
    private final PartitionVerticle replica;
    private final int partitions;
    private final ViewLines.Sender sender;
    private final Clock clock;
    private Optional<Open> open = Optional.empty();

    /** One term of this node as the leader. */
    private record Open(Partition partition, ViewLines lines, ContextInternal loop, long timer, Closeable hook) {}

    private boolean isAwake;

    /**
     * Creates the runner; the view opens with the first batch.
     *
     * @param index the partition's index in its group
     */
    ViewRun(Feature<S> feature, List<PartitionVerticle> group, int index, ViewLines.Sender sender, Clock clock) {
        this.feature = feature;
        this.index = index;
        this.replica = group.get(index);
        this.partitions = group.size();
        this.sender = sender;
        this.clock = clock;
    }

    /** Queues a desk's batch; drops it if another node leads or the mailbox is full. Any thread. */
    void take(DeskAddress desk, SignalBatch batch) {
        replica.send(partition -> take(partition, desk, batch));
    }

    private void take(Partition partition, DeskAddress desk, SignalBatch batch) {
        if (open.isPresent() && open.get().partition() != partition) {
            end();
        }
        if (!replica.leadership().isHere()) {
            end();
            return;
        }
        Open here = open.orElseGet(() -> begin(partition));
        here.lines().take(desk, batch, clock.epochNanos());
        if (!isAwake) {
            isAwake = true;
            Vertx.currentContext().runOnContext(nothing -> flush());
        }
    }

    private Open begin(Partition partition) {
        ContextInternal loop = ContextInternal.current();
        ViewLines lines = new ViewLines(
                ((SignalFeature<S>) feature).signals().view(partition.committed(feature), index, partitions), sender);
        long timer = loop.owner().setPeriodic(TURN_MILLIS, turn -> turn());
        // An undeployed partition has no further turn, and its view must give its memory back.
        Closeable hook = closed -> {
            loop.runOnContext(now -> end());
            closed.succeed();
        };
        loop.closeFuture().add(hook);
        Open begun = new Open(partition, lines, loop, timer, hook);
        open = Optional.of(begun);
        return begun;
    }

    private void turn() {
        if (!replica.leadership().isHere()) {
            end();
        }
        attempt(() -> open.ifPresent(here -> here.lines().turn(clock.epochNanos())));
    }

    private void flush() {
        isAwake = false;
        attempt(() -> open.ifPresent(here -> here.lines().flush()));
    }

    private void end() {
        open.ifPresent(here -> {
            here.loop().owner().cancelTimer(here.timer());
            here.loop().closeFuture().remove(here.hook());
            here.lines().end();
        });
        open = Optional.empty();
    }

    private static void attempt(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException | Error exception) {
            InternalErrors.ROUTING.add(exception);
        }
    }
}

package io.windlass.edge.node.outbound;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionTask;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.rule.Command;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Polls the partitions that this node leads for due effects. Used on one event loop. */
public final class EffectRuns {
    private static final long PERIOD_MILLIS = 50;

    private final Outside outside;
    private final Clock clock;
    private final Map<PartitionVerticle, List<EffectRun<?>>> runs = new HashMap<>();

    private EffectRuns(Outside outside, Clock clock) {
        this.outside = outside;
        this.clock = clock;
    }

    /**
     * Starts polling several times a second.
     *
     * @param partitions this node's partitions; the list grows as groups are created
     */
    public static void begin(
            Vertx vertx,
            Supplier<List<PartitionVerticle>> partitions,
            Outside outside,
            Clock clock) {
        EffectRuns runs = new EffectRuns(outside, clock);
        vertx.setPeriodic(PERIOD_MILLIS, timer -> partitions.get().forEach(runs::tick));
    }

    private void tick(PartitionVerticle partition) {
        if (partition.leadership().isHere()) {
            runs.computeIfAbsent(partition, this::runsOf).forEach(EffectRun::tick);
        }
    }

    private List<EffectRun<?>> runsOf(PartitionVerticle partition) {
        Context context = Vertx.currentContext();
        Outside onThisLoop =
                (call, onResult) -> context.runOnContext(nothing -> send(call, onResult));
        return partition.settings().features().stream()
                .<EffectRun<?>>map(
                        feature ->
                                new EffectRun<>(
                                        new LedFeature<>(partition, feature, clock), onThisLoop))
                .toList();
    }

    private void send(OutboundCall call, Consumer<CallResult> onResult) {
        try {
            outside.send(call, onResult);
        } catch (RuntimeException | Error bug) {
            InternalErrors.EFFECT.add(bug);
            onResult.accept(CallResult.failed("the request could not be sent"));
        }
    }

    /** Takes no room in the mailbox from clients; each feature has at most one poll there. */
    private record Poll(PartitionTask task) implements PartitionTask {
        @Override
        public void run(Partition partition) {
            task.run(partition);
        }

        @Override
        public int bytes() {
            return 0;
        }
    }

    /** A feature in a partition. It has no due effects once another node leads. */
    private record LedFeature<S>(PartitionVerticle partition, Feature<S> feature, Clock clock)
            implements EffectRun.Sender<S> {
        @Override
        public boolean poll(Consumer<List<Effect<S>>> reader) {
            return partition.send(new Poll(here -> reader.accept(due(here))));
        }

        private List<Effect<S>> due(Partition here) {
            try {
                return partition.leadership().isHere()
                        ? feature.effects(here.committed(feature), clock.epochNanos())
                        : List.of();
            } catch (RuntimeException | Error bug) {
                InternalErrors.EFFECT.add(bug);
                return List.of();
            }
        }

        /** The mailbox starts a frame after its batch, so results that wait together share one. */
        @Override
        public boolean submit(Command<S> command, Runnable onAnswer) {
            return partition.send(here -> here.submit(feature, command, reply -> onAnswer.run()));
        }
    }
}

package io.windlass.edge.node.outbound;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.ports.Clock;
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
    public static void begin(Vertx vertx, Supplier<List<PartitionVerticle>> partitions, Outside outside, Clock clock) {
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
        Outside onThisLoop = (call, onResult) -> context.runOnContext(nothing -> send(call, onResult));
        return partition.settings().features().stream()
                .<EffectRun<?>>map(feature -> new EffectRun<>(new LedFeature<>(partition, feature, clock), onThisLoop))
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
}

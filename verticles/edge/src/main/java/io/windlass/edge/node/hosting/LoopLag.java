package io.windlass.edge.node.hosting;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Measures the lag of the event loop that it is deployed on, as the delay of a 5 ms timer. Any
 * stall (a long task, garbage collection, CPU contention) is measured to within those 5 ms.
 *
 * <p>{@code windlass.loop.lag} is a histogram, so infrequent scrapes miss nothing; its maximum
 * covers the last 8 to 10 s. Deploy one per loop; each is tagged with its thread name.
 */
public final class LoopLag extends VerticleBase {
    /**
     * A shorter period keeps idle loops awake: 2 ms took 4 % of a processor each, 5 ms takes 1 %.
     */
    private static final long PERIOD_MILLIS = 5;

    private static final Duration[] STEPS = {
        Duration.ofMillis(1),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(20),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(1)
    };

    /** The rotation interval of Micrometer's sliding maximum, which it calls expiry. */
    private static final Duration PART = Duration.ofSeconds(2);

    private static final int PARTS = 5;

    private final MeterRegistry registry;

    /** A meter that registers itself in {@code registry} when it is deployed. */
    public LoopLag(MeterRegistry registry) {
        super();
        this.registry = registry;
    }

    @Override
    public Future<?> start() {
        Timer meter = Timer.builder("windlass.loop.lag")
                .description("Event loop lag, measured with a timer of 5 ms")
                .tag("loop", Thread.currentThread().getName())
                .serviceLevelObjectives(STEPS)
                .distributionStatisticExpiry(PART)
                .distributionStatisticBufferLength(PARTS)
                .register(registry);
        Lateness.measure(vertx, PERIOD_MILLIS, nanos -> meter.record(nanos, TimeUnit.NANOSECONDS));
        return Future.succeededFuture();
    }
}

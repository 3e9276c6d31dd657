package io.windlass.edge.node.hosting;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Measures the lag of the event loop that it is deployed on, as the delay of a 5 ms timer. Any stall (a long task,
 * garbage collection, CPU contention) is measured to within those 5 ms. An idle loop is measured every 100 ms.
 *
 * <p>{@code windlass.loop.lag} is a histogram, so infrequent scrapes miss nothing; its maximum
 * covers the last 8 to 10 s. Deploy one per loop; each is tagged with its thread name.
 */
public final class LoopLag extends VerticleBase {
    private static final long PERIOD_MILLIS = 5;
    private static final long IDLE_PERIOD_MILLIS = 100;

    /** A busy loop keeps the short period for a second. */
    private static final int BUSY_RUNS = 200;

    /** A loop is idle below a twentieth of a processor. */
    private static final int IDLE_SHARE = 20;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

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
    private int busyRunsLeft = BUSY_RUNS;
    private long checkedNanos = System.nanoTime();
    private long usedNanos;

    /** A meter that registers itself in {@code registry} when it is deployed. */
    public LoopLag(MeterRegistry registry) {
        super();
        this.registry = registry;
    }

    @Override
    public Future<?> start() {
        Timer meter = Timer.builder("windlass.loop.lag")
                .description("Event loop lag, measured with a timer of 5 ms, or of 100 ms while the loop is idle")
                .tag("loop", Thread.currentThread().getName())
                .serviceLevelObjectives(STEPS)
                .distributionStatisticExpiry(PART)
                .distributionStatisticBufferLength(PARTS)
                .register(registry);
        measure(meter);
        return Future.succeededFuture();
    }

    /** Sets a one-shot timer, so that a delayed loop does not catch up on missed runs. */
    private void measure(Timer meter) {
        if (--busyRunsLeft <= 0) {
            busyRunsLeft = wasBusy() ? BUSY_RUNS : 0;
        }
        long millis = busyRunsLeft > 0 ? PERIOD_MILLIS : IDLE_PERIOD_MILLIS;
        long dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        vertx.setTimer(millis, timer -> {
            meter.record(Math.max(0, System.nanoTime() - dueNanos), TimeUnit.NANOSECONDS);
            measure(meter);
        });
    }

    private boolean wasBusy() {
        long passed = System.nanoTime() - checkedNanos;
        long used = THREADS.getCurrentThreadCpuTime() - usedNanos;
        checkedNanos += passed;
        usedNanos += used;
        return used > passed / IDLE_SHARE;
    }
}

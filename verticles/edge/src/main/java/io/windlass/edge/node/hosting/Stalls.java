package io.windlass.edge.node.hosting;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.concurrent.TimeUnit;

/**
 * Counts stalls of three heartbeats or longer on the thread that it is deployed on. On a Raft
 * thread, such a stall can trigger an election; causes include the disk, garbage collection and CPU
 * contention. Startup is excluded, because recovery keeps the thread busy.
 */
public final class Stalls extends VerticleBase {
    private static final long PERIOD_MILLIS = 100;
    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(3 * PERIOD_MILLIS);

    private final Counter counter;
    private volatile boolean hasBegun;
    private boolean isCounting;

    /** A meter for the thread of a partition; it does not count yet. */
    public Stalls(MeterRegistry registry, int partition) {
        super();
        this.counter = Counter.builder("windlass.stalls")
                .description("Stalls of the Raft thread of 0.3 s or longer")
                .tag("partition", Integer.toString(partition))
                .register(registry);
    }

    /** Counts from now on: the partition has started. Any thread. */
    public void begin() {
        hasBegun = true;
    }

    @Override
    public Future<?> start() {
        Lateness.measure(vertx, PERIOD_MILLIS, nanos -> {
            if (nanos >= STALL_NANOS && isCounting) {
                counter.increment();
            }
            isCounting = hasBegun;
        });
        return Future.succeededFuture();
    }
}

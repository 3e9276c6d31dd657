package io.windlass.edge.node.hosting;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.kernel.ports.Loop;

/**
 * Counts stalls of three heartbeats or longer on a Raft thread.
 * Such a stall can trigger an election; causes include the disk, garbage collection and CPU
 * contention. Startup is excluded, because recovery keeps the thread busy.
 */
public final class Stalls {
    private static final long STALL_NANOS = 3 * Loop.TICK_NANOS;

    private final Counter counter;

    /** A meter for the thread of a partition; it does not count yet. */
    public Stalls(MeterRegistry registry, int partition) {

        this.counter = Counter.builder("windlass.stalls")
                .description("Stalls of the Raft thread of 0.3 s or longer")
                .tag("partition", Integer.toString(partition))
                .register(registry);
    }

    /** Counts the stalls of {@code loop} from now on. Any thread. */
    public void watch(Loop loop) {
        long delayNanos = loop.nanosToTick();
        long dueNanos = System.nanoTime() + delayNanos;
        loop.schedule(
                () -> {
                    if (System.nanoTime() - dueNanos >= STALL_NANOS) {
                        counter.increment();
                    }
                    watch(loop);
                },
                delayNanos);
    }
}

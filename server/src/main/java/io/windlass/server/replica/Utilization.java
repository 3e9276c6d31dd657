package io.windlass.server.replica;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;

/** The share of its event loop, its memory and its disk that a replica uses, from 0 to 1. */
final class Utilization {
    private volatile Optional<Thread> loop = Optional.empty();
    private volatile double busy;
    private long processorNanos;
    private long measuredNanos;

    void register(MeterRegistry registry, String partition, DoubleSupplier memory, DoubleSupplier disk) {
        Map.<String, DoubleSupplier>of("loop", () -> busy, "memory", memory, "disk", disk)
                .forEach((resource, share) -> Gauge.builder("windlass_partition_utilization", share::getAsDouble)
                        .description("Used share of the event loop, of the memory for new rows, or of the disk")
                        .tags("partition", partition, "resource", resource)
                        .register(registry));
    }

    /** Called on the partition's loop. */
    void watchLoop() {
        loop = Optional.of(Thread.currentThread());
    }

    /** Called about once a second, on one thread. */
    void measure() {
        loop.ifPresent(thread -> {
            long now = System.nanoTime();
            long used = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
            busy = processorNanos == 0 ? 0 : Math.min(1, (double) (used - processorNanos) / (now - measuredNanos));
            processorNanos = used;
            measuredNanos = now;
        });
    }

    double loopShare() {
        return busy;
    }
}

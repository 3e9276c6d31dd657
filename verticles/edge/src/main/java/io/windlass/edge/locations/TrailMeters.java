package io.windlass.edge.locations;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.LongAdder;

/** Counts incoming steps. Any thread. */
public final class TrailMeters {
    private final LongAdder kept = new LongAdder();
    private final LongAdder lost = new LongAdder();
    private final LongAdder unsent = new LongAdder();

    /** Registers the counters in {@code registry}. */
    public void register(MeterRegistry registry) {
        counter("kept", kept, registry);
        counter("lost", lost, registry);
        counter("unsent", unsent, registry);
    }

    /** Counts a step that has found the queue for Kafka full. */
    public void unsent() {
        unsent.increment();
    }

    /** Counts a step as kept or lost. */
    void came(boolean isKept) {
        (isKept ? kept : lost).increment();
    }

    private static void counter(String result, LongAdder count, MeterRegistry registry) {
        FunctionCounter.builder("windlass_history_locations", count, LongAdder::sum)
                .description(
                        "Locations for the history; lost ones came too fast for the disk, unsent ones missed Kafka")
                .tag("result", result)
                .register(registry);
    }
}

package io.windlass.edge.node.signals;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.LongAdder;

/** Process-wide counts of live connections and their traffic. Any thread. */
public final class LiveMeters {
    /** The open connections. */
    public static final LongAdder CONNECTIONS = new LongAdder();

    /** Messages to their clients. */
    public static final LongAdder MESSAGES = new LongAdder();

    /** Writes to connections. */
    public static final LongAdder WRITES = new LongAdder();

    /** Dropped batches of signals. */
    static final LongAdder LOST = new LongAdder();

    private LiveMeters() {}

    /** Registers the meters in {@code registry}. */
    public static void register(MeterRegistry registry) {
        Gauge.builder("windlass_live_connections", CONNECTIONS, LongAdder::sum)
                .description("Clients connected for live updates, such as the locations of friends")
                .register(registry);
        FunctionCounter.builder("windlass_live_messages", MESSAGES, LongAdder::sum)
                .description("Messages sent to live clients")
                .register(registry);
        FunctionCounter.builder("windlass_live_writes", WRITES, LongAdder::sum)
                .description("Batched writes to live clients")
                .register(registry);
        FunctionCounter.builder("windlass_live_batches_lost", LOST, LongAdder::sum)
                .description("Batches of signals dropped because an event loop was behind")
                .register(registry);
    }
}

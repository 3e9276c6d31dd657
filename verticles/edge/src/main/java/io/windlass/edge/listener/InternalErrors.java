package io.windlass.edge.listener;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.LoggerFactory;

/**
 * Unexpected exceptions in requests, by the component that caught them. Each is counted and, unless
 * there are too many, logged with its stack trace; the client gets {@link
 * io.windlass.kernel.answer.Unavailable#FAILED}. The counts are process-wide. Any thread.
 */
public final class InternalErrors {
    /** The HTTP port, with its WebSockets. */
    public static final InternalErrors HTTP = new InternalErrors("http");

    /** The port of the binary protocol. */
    public static final InternalErrors BINARY = new InternalErrors("binary");

    /** The port of the Redis protocol. */
    public static final InternalErrors RESP = new InternalErrors("resp");

    /** The port for Kafka's clients. */
    public static final InternalErrors QUEUE = new InternalErrors("queue");

    /** The connections to other nodes. */
    public static final InternalErrors PEER = new InternalErrors("peer");

    /** Routing between the ports and the partitions. */
    public static final InternalErrors ROUTING = new InternalErrors("routing");

    /** Outbound calls of partitions. */
    public static final InternalErrors EFFECT = new InternalErrors("effect");

    private static final StackTraces TRACES = new StackTraces(LoggerFactory.getLogger(InternalErrors.class));
    private static final List<InternalErrors> ALL = List.of(HTTP, BINARY, RESP, QUEUE, PEER, ROUTING, EFFECT);

    private final String part;
    private final LongAdder count = new LongAdder();

    private InternalErrors(String part) {
        this.part = part;
    }

    /** Registers the counters in {@code registry}. */
    public static void register(MeterRegistry registry) {
        for (InternalErrors errors : ALL) {
            FunctionCounter.builder("windlass.internal.errors", errors.count, LongAdder::sum)
                    .description("Requests that failed with an internal error")
                    .tag("part", errors.part)
                    .register(registry);
        }
    }

    /** The number of exceptions in all parts. */
    public static long count() {
        return ALL.stream().mapToLong(errors -> errors.count.sum()).sum();
    }

    /** Counts and logs an exception. */
    public void add(Throwable exception) {
        count.increment();
        TRACES.add("internal error in a request (" + part + ")", exception);
    }
}

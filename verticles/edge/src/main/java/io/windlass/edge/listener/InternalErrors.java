package io.windlass.edge.listener;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Unexpected exceptions in requests, by the component that caught them. Each is counted and, unless
 * there are too many, logged with its stack trace; the client gets {@link
 * io.windlass.kernel.answer.Unavailable#FAILED}. The counts are process-wide. Any thread.
 */
@SuppressWarnings("ImmutableEnumChecker") // The counts are those of the process.
public enum InternalErrors {
    /** The HTTP port, with its WebSockets. */
    HTTP,

    /** The port of the binary protocol. */
    BINARY,

    /** The port of the Redis protocol. */
    RESP,

    /** The port for Kafka's clients. */
    QUEUE,

    /** The connections to other nodes. */
    PEER,

    /** Routing between the ports and the partitions. */
    ROUTING,

    /** Outbound calls of partitions. */
    EFFECT;

    private static final StackTraces TRACES = new StackTraces(LoggerFactory.getLogger(InternalErrors.class));

    private final LongAdder count = new LongAdder();

    private String part() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Registers the counters in {@code registry}. */
    public static void register(MeterRegistry registry) {
        for (InternalErrors errors : values()) {
            FunctionCounter.builder("windlass.internal.errors", errors.count, LongAdder::sum)
                    .description("Requests that failed with an internal error")
                    .tag("part", errors.part())
                    .register(registry);
        }
    }

    /** The number of exceptions in all parts. */
    public static long count() {
        return Stream.of(values()).mapToLong(errors -> errors.count.sum()).sum();
    }

    /** Counts and logs an exception. */
    public void add(Throwable exception) {
        count.increment();
        TRACES.add("internal error in a request (" + part() + ")", exception);
    }
}

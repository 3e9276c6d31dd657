package io.windlass.edge.access;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts missing and invalid credentials by port, and logs one line a second at most. Any thread.
 */
public final class RefusedCredentials {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedCredentials.class);
    private static final int BURST = 10;

    private final Map<Port, LongAdder> counts = new EnumMap<>(Port.class);
    private final Quota lines = new TokenBucket(1, BURST, System::nanoTime);
    private final AtomicLong unlogged = new AtomicLong();

    /** The ports that take credentials. */
    public enum Port {
        HTTP,
        BINARY,
        REDIS,
        KAFKA;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    RefusedCredentials() {
        for (Port port : Port.values()) {
            counts.put(port, new LongAdder());
        }
    }

    /** Registers the counters. */
    public void register(MeterRegistry registry) {
        counts.forEach((port, count) -> FunctionCounter.builder("windlass.auth.failures", count, LongAdder::sum)
                .description("Requests and logins with missing, unknown or expired" + " credentials")
                .tag("port", port.word())
                .register(registry));
    }

    /** Notes a refusal of the client at {@code address}. */
    public void add(Port port, String address) {
        counts.get(port).increment();
        if (lines.take() == 0) {
            long others = unlogged.getAndSet(0);
            LOG.warn(
                    "authentication failed on the {} port, from {}{}",
                    port.word(),
                    address,
                    others == 0 ? "" : "; " + others + " earlier failures were not logged");
        } else {
            unlogged.incrementAndGet();
        }
    }
}

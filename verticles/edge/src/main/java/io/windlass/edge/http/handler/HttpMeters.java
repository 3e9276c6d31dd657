package io.windlass.edge.http.handler;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.windlass.edge.listener.AnswerTimes;
import io.windlass.kernel.partition.Published;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts and times the requests of a node, by endpoint and status.
 *
 * <p>A series is registered with its first request; after that a request costs one adder and one
 * timer. Requests that a node refuses because it is starting are counted separately, not as errors.
 * Any thread.
 */
public final class HttpMeters {
    private static final int STATUS_MAX = 600;
    private static final int SERVICE_UNAVAILABLE = 503;

    private final MeterRegistry registry;
    private final Map<String, EndpointMeter> meters = new ConcurrentHashMap<>();

    /** Registers its meters in {@code registry}. */
    public HttpMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    /**
     * The meter of an endpoint.
     *
     * @param endpoint for example {@code POST /v1/transfers}
     * @param node reports whether the node has started
     */
    public EndpointMeter of(String endpoint, Published node) {
        return meters.computeIfAbsent(endpoint, name -> new EndpointMeter(registry, name, node));
    }

    /** The meter of requests that match no endpoint; its timer is registered eagerly. */
    public EndpointMeter ofOthers(Published node) {
        EndpointMeter others = of("other", node);
        others.timer();
        return others;
    }

    /** The meters of one endpoint. */
    public static final class EndpointMeter {
        private final MeterRegistry registry;
        private final String endpoint;
        private final Published node;
        private final Counter early;
        private final AtomicReferenceArray<LongAdder> counts = new AtomicReferenceArray<>(STATUS_MAX);
        private volatile Optional<Timer> timer = Optional.empty();

        EndpointMeter(MeterRegistry registry, String endpoint, Published node) {
            this.registry = registry;
            this.endpoint = endpoint;
            this.node = node;
            this.early = Counter.builder("windlass.http.early")
                    .description("Requests refused because the node was starting")
                    .register(registry);
        }

        /**
         * Registers the timer lazily. A race is harmless: the registry returns the same instance.
         */
        private Timer timer() {
            if (timer.isEmpty()) {
                timer = Optional.of(AnswerTimes.timer("windlass.http.latency")
                        .description("Latency from the request headers to the last" + " byte written")
                        .tag("endpoint", endpoint)
                        .register(registry));
            }
            return timer.get();
        }

        /** Records a response; {@code startNanos} is from {@code System.nanoTime}. */
        public void answered(int status, long startNanos) {
            if (status == SERVICE_UNAVAILABLE && !node.isOpen()) {
                early.increment();
                return;
            }
            LongAdder count = counts.getAcquire(status);
            (count == null ? register(status) : count).increment();
            timer().record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
        }

        private synchronized LongAdder register(int status) {
            LongAdder known = counts.get(status);
            if (known != null) {
                return known;
            }
            LongAdder count = new LongAdder();
            FunctionCounter.builder("windlass.http.requests", count, LongAdder::sum)
                    .description("Requests answered")
                    .tag("endpoint", endpoint)
                    .tag("status", Integer.toString(status))
                    .register(registry);
            counts.set(status, count);
            return count;
        }
    }
}

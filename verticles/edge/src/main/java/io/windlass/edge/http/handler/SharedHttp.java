package io.windlass.edge.http.handler;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.UserStreams;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.stream.StreamThreads;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.ports.MemoryPool;
import java.util.ArrayList;
import java.util.List;

/**
 * State shared by all HTTP servers of a node. Any thread.
 *
 * @param registry the registry exposed at {@code /metrics}
 * @param meters the request meters
 * @param callers authenticates clients
 * @param connections counts open connections
 * @param bodies the memory for request bodies, without the reserve of the wallet
 * @param allBodies the same with the reserve
 * @param replies the memory for large unread replies, without the reserve of the wallet
 * @param allReplies the same with the reserve
 * @param heavy the queues in which large bodies are parsed and rendered
 * @param more handlers that belong to no feature
 */
public record SharedHttp(
        PrometheusMeterRegistry registry,
        HttpMeters meters,
        Callers callers,
        OpenConnections connections,
        MemoryPool bodies,
        MemoryPool allBodies,
        MemoryPool replies,
        MemoryPool allReplies,
        StreamThreads streams,
        HeavyWork.Queues heavy,
        UserStreams userStreams,
        List<DescribedHandler> more) {
    /** The largest batch of transfers. */
    private static final long RESERVE_MIN = 4 << 20;

    /**
     * Creates the state and registers its meters.
     *
     * @param bodies the memory for all multi-chunk bodies
     * @param all the connection count of all ports
     */
    public static SharedHttp of(
            PrometheusMeterRegistry registry, Callers callers, MemoryPool bodies, OpenConnections all) {
        OpenConnections connections = all.part();
        Gauge.builder("windlass.http.connections", connections, OpenConnections::count)
                .description("Open connections of the HTTP port")
                .register(registry);
        Gauge.builder("windlass.http.body.bytes", bodies, MemoryPool::used)
                .description("Memory that buffers incomplete request bodies and frames")
                .register(registry);
        StreamThreads streams = new StreamThreads();
        Gauge.builder("windlass.stream.lag.events", streams, StreamThreads::lag)
                .description("Logged events that the slowest stream of /v1/events has yet to pass")
                .register(registry);
        MemoryPool unbounded = new MemoryPool("replies", Long.MAX_VALUE);
        long reserve = Math.min(bodies.limit() / 2, Math.max(RESERVE_MIN, bodies.limit() / 4));
        return new SharedHttp(
                registry,
                new HttpMeters(registry),
                callers,
                connections,
                bodies.share(bodies.limit() - reserve),
                bodies,
                unbounded,
                unbounded,
                streams,
                HeavyWork.Queues.create(),
                new UserStreams(),
                List.of());
    }

    /** Returns a copy with {@code handlers} added. */
    public SharedHttp with(List<DescribedHandler> handlers) {
        List<DescribedHandler> all = new ArrayList<>(more);
        all.addAll(handlers);
        return new SharedHttp(
                registry,
                meters,
                callers,
                connections,
                bodies,
                allBodies,
                replies,
                allReplies,
                streams,
                heavy,
                userStreams,
                List.copyOf(all));
    }

    /** The memory for the bodies of a feature's requests. */
    public MemoryPool bodies(Feature<?> feature) {
        return feature.priority() == Priority.LEDGER ? allBodies : bodies;
    }

    /**
     * Returns a copy that counts large replies in {@code others}, and the wallet's in {@code all}.
     */
    public SharedHttp withReplies(MemoryPool others, MemoryPool all) {
        return new SharedHttp(
                registry,
                meters,
                callers,
                connections,
                bodies,
                allBodies,
                others,
                all,
                streams,
                heavy,
                userStreams,
                more);
    }

    /** The memory for a feature's large replies. */
    public MemoryPool replies(Feature<?> feature) {
        return feature.priority() == Priority.LEDGER ? allReplies : replies;
    }
}

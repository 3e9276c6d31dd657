package io.windlass.edge.resp;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.edge.access.Callers;
import io.windlass.edge.listener.ClientPort;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.listener.PortVerticle;
import io.windlass.edge.listener.ReplyRoom;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.ports.MemoryPool;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * State shared by all Redis protocol servers of a node. Any thread.
 *
 * @param meters the port's meters
 * @param callers authenticates clients
 * @param connections counts open connections
 * @param room the memory budget for partial requests
 * @param replies the memory budget for unread replies
 */
public record SharedResp(
        RespMeters meters, Callers callers, OpenConnections connections, MemoryPool room, ReplyRoom replies) {
    /**
     * Creates the state and registers its meters.
     *
     * @param all the connection count of all ports
     */
    public static SharedResp of(
            MeterRegistry registry, Callers callers, OpenConnections all, MemoryPool room, ReplyRoom replies) {
        OpenConnections connections = all.part();
        Gauge.builder("windlass.resp.connections", connections, OpenConnections::count)
                .description("Open connections of the Redis port")
                .register(registry);
        return new SharedResp(new RespMeters(registry), callers, connections, room, replies);
    }

    /** Creates one server of the Redis protocol, for the commands of {@code features}. */
    public PortVerticle<?> server(RespSettings settings, List<Feature<?>> features, RunService service) {
        Map<String, RespDesk<?>> desks = RespDesk.of(features, service);
        return new PortVerticle<>(
                new ClientPort<>(
                        connections,
                        settings.connections(),
                        socket -> new RespConnection(socket, this, desks),
                        RespConnection::open),
                settings.options(),
                settings.tls(),
                Duration.ofSeconds(2),
                RespConnection::leave);
    }
}

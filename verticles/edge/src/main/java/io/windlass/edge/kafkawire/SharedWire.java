package io.windlass.edge.kafkawire;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.edge.access.Callers;
import io.windlass.edge.listener.ClientPort;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.listener.PlainPort;
import io.windlass.edge.listener.PortVerticle;
import io.windlass.edge.listener.ReplyRoom;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.ports.MemoryPool;
import java.time.Duration;
import java.util.List;

/**
 * State shared by all Kafka protocol servers of a node. Any thread.
 *
 * @param callers authenticates clients
 * @param connections counts open connections
 * @param room the memory for requests that come in pieces
 * @param replies the memory for replies that clients have not read
 * @param nodes where clients find the cluster
 */
public record SharedWire(
        Callers callers, OpenConnections connections, MemoryPool room, ReplyRoom replies, WireNodes nodes) {
    /**
     * Creates the state with its own connection count.
     *
     * @param all the connections of all ports
     */
    public static SharedWire of(
            MeterRegistry registry,
            Callers callers,
            OpenConnections all,
            MemoryPool room,
            ReplyRoom replies,
            WireNodes nodes) {
        OpenConnections connections = all.part();
        Gauge.builder("windlass.queue.connections", connections, OpenConnections::count)
                .description("Open connections of the Kafka port")
                .register(registry);
        return new SharedWire(callers, connections, room, replies, nodes);
    }

    /** Creates one server of the Kafka protocol; one of {@code features} has the topics. */
    public PortVerticle<?> server(WireSettings settings, List<Feature<?>> features, RunService service) {
        WireApis apis = WireApis.of(features, service, nodes, settings.transactionMillisMax());
        return new PortVerticle<>(
                new ClientPort<>(
                        connections,
                        settings.connections(),
                        socket -> new WireConnection(socket, this, apis),
                        WireConnection::open),
                PlainPort.options(settings.address(), WireSettings.PROTOCOL, settings.tls()),
                settings.tls(),
                Duration.ofSeconds(1),
                WireConnection::leave);
    }
}

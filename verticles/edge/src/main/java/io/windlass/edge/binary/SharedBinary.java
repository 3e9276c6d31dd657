package io.windlass.edge.binary;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.edge.access.Callers;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.listener.ReplyRoom;
import io.windlass.kernel.ports.MemoryPool;
import java.util.Optional;

/**
 * State shared by all binary servers of a node. Any thread.
 *
 * @param meters the port's meters
 * @param callers authenticates clients
 * @param connections counts open connections
 * @param room the memory budget for partial frames, shared with other ports' request bodies
 * @param replies the memory budget for unread replies
 * @param leaders the partition leaders to announce to clients; empty on a standalone node
 */
public record SharedBinary(
        BinaryMeters meters,
        Callers callers,
        OpenConnections connections,
        MemoryPool room,
        ReplyRoom replies,
        Optional<LeaderMap> leaders) {

    /**
     * Creates the state for a standalone node and registers its meters.
     *
     * @param all the connection count of all ports
     */
    public static SharedBinary of(
            MeterRegistry registry, Callers callers, OpenConnections all, MemoryPool room, ReplyRoom replies) {
        OpenConnections connections = all.part();
        Gauge.builder("windlass.binary.connections", connections, OpenConnections::count)
                .description("Open connections of the binary port")
                .register(registry);
        return new SharedBinary(new BinaryMeters(registry), callers, connections, room, replies, Optional.empty());
    }

    /** Returns a copy that announces the leaders of a cluster. */
    public SharedBinary with(LeaderMap ofCluster) {
        return new SharedBinary(meters, callers, connections, room, replies, Optional.of(ofCluster));
    }
}

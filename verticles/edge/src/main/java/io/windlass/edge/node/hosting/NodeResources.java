package io.windlass.edge.node.hosting;

import io.windlass.kernel.partition.EventSink;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.ReplicaLink;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The resources that a node's partitions share.
 *
 * @param disk the data directory
 * @param clock the wall clock
 * @param entropy random bits
 * @param pinning where the loop of a partition runs, by partition number
 * @param links the link to a partition's other replicas, by partition number
 * @param directory the fallback for finding leaders
 * @param sinks the external event sinks, by partition number
 */
public record NodeResources(
        Disk disk,
        Clock clock,
        Entropy entropy,
        IntFunction<Pinning> pinning,
        IntFunction<ReplicaLink> links,
        Directory directory,
        IntFunction<List<EventSink>> sinks) {
    /** Creates resources with a secure random source. */
    public static NodeResources real(
            Disk disk,
            Clock clock,
            IntFunction<Pinning> pinning,
            IntFunction<ReplicaLink> links,
            Directory directory,
            IntFunction<List<EventSink>> sinks) {
        return new NodeResources(disk, clock, new SecureRandom()::nextLong, pinning, links, directory, sinks);
    }
}

package io.windlass.kernel.placement;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.MemoryPool;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The lasting memory of one node in bytes. It follows the {@link NodeReport} in the same message, and stays out of the
 * {@link ClusterView}, since it changes with every write.
 *
 * @param limit the pool that all parts draw on
 * @param ceiling the data beyond which the heap may run out
 * @param parts those that are switched on; the first has priority
 */
public record NodeMemory(long limit, long ceiling, List<Part> parts) {
    /** A node without a budget. */
    public static final NodeMemory UNLIMITED = new NodeMemory(Long.MAX_VALUE, Long.MAX_VALUE, List.of());

    /**
     * One part of the pool.
     *
     * @param isLogged whether a replica must take all that its leader has; otherwise each node admits for itself
     * @param unassigned the bytes that belong to no replica
     * @param replicas the bytes of each partition
     */
    public record Part(
            String name,
            long reserve,
            long limit,
            boolean isLogged,
            long unassigned,
            SortedMap<Integer, Long> replicas) {
        long used() {
            return unassigned
                    + replicas.values().stream().mapToLong(Long::longValue).sum();
        }

        Part with(SortedMap<Integer, Long> others) {
            return new Part(name, reserve, limit, isLogged, unassigned, others);
        }
    }

    long used() {
        return parts.stream().mapToLong(Part::used).sum();
    }

    /** The bytes that a part can still take; negative beyond its limit. */
    long free(Part part) {
        MemoryPool pool = new MemoryPool("data", limit);
        parts.stream()
                .filter(other -> !other.name.equals(part.name))
                .forEach(other -> pool.acquire(Math.max(other.reserve, other.used())));
        MemoryPool own = pool.part(part.name, part.reserve, part.limit);
        own.acquire(part.used());
        return own.free();
    }

    boolean hasPriority(Part part) {
        return parts.get(0).name.equals(part.name);
    }

    void write(Sink sink) {
        sink.u64(limit).u64(ceiling).u8(parts.size());
        for (Part part : parts) {
            sink.text(part.name).u64(part.reserve).u64(part.limit).u8(part.isLogged ? 1 : 0);
            sink.u64(part.unassigned).u16(part.replicas.size());
            part.replicas.forEach((partition, bytes) -> sink.u16(partition).u64(bytes));
        }
    }

    static NodeMemory read(Source source) {
        NodeMemory read = new NodeMemory(source.u64(), source.u64(), new ArrayList<>());
        for (int left = source.u8(); left > 0; left--) {
            Part part = new Part(
                    source.text(), source.u64(), source.u64(), source.u8() == 1, source.u64(), new TreeMap<>());
            for (int replicas = source.u16(); replicas > 0; replicas--) {
                part.replicas.put(source.u16(), source.u64());
            }
            read.parts.add(part);
        }
        return read;
    }
}

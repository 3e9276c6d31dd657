package io.windlass.edge.listener;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.kernel.ports.MemoryPool;

/**
 * The memory for unread replies, shared by all connections that buffer them. Any thread.
 *
 * @param pool counts the bytes of all connections
 * @param connectionBytesMax the limit for one connection
 */
public record ReplyRoom(MemoryPool pool, long connectionBytesMax) {
    /** Lets one connection take half of {@code pool}. */
    public static ReplyRoom of(MemoryPool pool) {
        return new ReplyRoom(pool, pool.limit() / 2);
    }

    /** Registers a gauge of the bytes in use. */
    public void register(MeterRegistry registry) {
        Gauge.builder("windlass.unread.reply.bytes", pool, MemoryPool::used)
                .description("Memory for replies that clients have not read")
                .register(registry);
    }
}

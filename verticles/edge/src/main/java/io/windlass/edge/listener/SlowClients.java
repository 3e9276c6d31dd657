package io.windlass.edge.listener;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes connections whose clients do not read. The count is process-wide. Any thread. */
public final class SlowClients {
    private static final Logger LOG = LoggerFactory.getLogger(SlowClients.class);
    private static final LongAdder CLOSED = new LongAdder();

    private SlowClients() {}

    /** Registers the counter of closed connections. */
    public static void register(MeterRegistry registry) {
        FunctionCounter.builder("windlass.slow.clients", CLOSED, LongAdder::sum)
                .description("Connections closed because the client did not read its responses")
                .register(registry);
    }

    /** Closes a connection; called on its event loop. */
    public static void close(Channel channel) {
        LOG.warn("closed the connection of {}: it did not read its responses", channel.remoteAddress());
        CLOSED.increment();
        // A close through Vert.x would wait until the client has read everything.
        channel.unsafe().close(channel.voidPromise());
    }
}

package io.windlass.base.client;

import java.util.concurrent.atomic.AtomicInteger;

/** Unique ports for servers that a test starts later, from this process's {@link PortBlock}. */
public final class FreePort {
    private static final PortBlock BLOCK = PortBlock.take();
    private static final AtomicInteger NEXT = new AtomicInteger();

    private FreePort() {}

    /** Returns a free port. */
    public static int next() {
        for (int i = 0; i < PortBlock.PORTS; i++) {
            int port = BLOCK.first() + NEXT.getAndIncrement() % PortBlock.PORTS;
            if (PortBlock.isFree(port)) {
                return port;
            }
        }
        throw new AssertionError("all ports from " + BLOCK.first() + " on are taken");
    }
}

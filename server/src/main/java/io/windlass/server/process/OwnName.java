package io.windlass.server.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for a host name of this node, which an orchestrator publishes only after the start. */
public final class OwnName {
    private static final Logger LOG = LoggerFactory.getLogger(OwnName.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private OwnName() {}

    /** Returns once {@code host} resolves; throws after five minutes. */
    public static void await(String host) throws IOException {
        long begun = System.nanoTime();
        if (resolves(host)) {
            return;
        }
        LOG.warn("waiting for the name {}, which this node listens on, to resolve", host);
        while (!resolves(host)) {
            if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                throw new IOException(
                        "the name " + host + " does not resolve: correct peers.nodes, or set peers.listen");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static boolean resolves(String host) {
        try {
            return InetAddress.getAllByName(host).length > 0;
        } catch (UnknownHostException notYet) {
            return false;
        }
    }
}

package io.windlass.edge.node.routing;

import io.windlass.edge.cluster.codec.ValueCodec;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each value of another version once, since its request only times out. Any thread. */
final class UnknownValueLog {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownValueLog.class);
    private static final int REPORTS_MAX = 100;

    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    void add(ValueCodec.UnknownValueException unknown) {
        if (reported.size() < REPORTS_MAX && reported.add(unknown.getMessage())) {
            LOG.warn("a relayed request cannot be read, finish the upgrade of all nodes: {}", unknown.getMessage());
        }
    }
}

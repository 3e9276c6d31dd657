package io.windlass.kernel.ports;

import java.util.List;
import java.util.Map;

/**
 * The offsets between the wall clocks of several nodes. A clock more than half a second from the
 * median counts as wrong. With only two nodes, neither can be blamed.
 *
 * @param aheadNanos each node's offset from an arbitrary common reference
 */
public record ClockOffsets(Map<String, Long> aheadNanos) {
    private static final long OFF_NANOS_MAX = 500_000_000L;

    /** The offset of a node's clock from the median in nanoseconds, 0 if it is unknown. */
    public long ahead(String node) {
        if (!aheadNanos.containsKey(node)) {
            return 0;
        }
        List<Long> all = aheadNanos.values().stream().sorted().toList();
        long own = aheadNanos.get(node);
        long low = all.get((all.size() - 1) / 2);
        long high = all.get(all.size() / 2);
        return Math.max(own - high, 0) + Math.min(own - low, 0);
    }

    /** Whether a node's clock is wrong, so that another node has to lead. */
    public boolean isWrong(String node) {
        return Math.abs(ahead(node)) > OFF_NANOS_MAX;
    }
}

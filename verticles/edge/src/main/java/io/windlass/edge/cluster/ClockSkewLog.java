package io.windlass.edge.cluster;

import io.windlass.kernel.ports.ClockOffsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs once when a node's clock becomes skewed and once when it recovers. Partitions check clocks
 * independently and do not let a skewed node lead.
 *
 * <p>Used on the network's loop.
 */
final class ClockSkewLog {
    private static final Logger LOG = LoggerFactory.getLogger(ClockSkewLog.class);

    /** Three seconds, so that a clock adjustment or a process pause causes no warning. */
    private static final int STEADY_TURNS = 30;

    private static final double NANOS_PER_SECOND = 1e9;

    private final String self;
    private final Map<String, Peer> peers;

    /** The number of consecutive ticks for which each node's clock has been skewed. */
    private final Map<String, Integer> wrongTurns = new HashMap<>();

    ClockSkewLog(String self, Map<String, Peer> peers) {
        this.self = self;
        this.peers = peers;
    }

    /** The wall clock's nanoseconds since 1970. */
    static long nowNanos() {
        Instant now = Instant.now();
        return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
    }

    /** Returns the clock offsets between {@code self} and its connected peers. */
    static ClockOffsets offsets(String self, Map<String, Peer> peers) {
        Map<String, Long> ahead = new TreeMap<>(Map.of(self, 0L));
        peers.forEach((name, peer) -> peer.aheadNanos().ifPresent(nanos -> ahead.put(name, nanos)));
        return new ClockOffsets(ahead);
    }

    /** Checks all clocks; called on every tick. */
    void turn() {
        ClockOffsets offsets = offsets(self, peers);
        for (String node : offsets.aheadNanos().keySet()) {
            int before = wrongTurns.getOrDefault(node, 0);
            int turns = offsets.isWrong(node) ? before + 1 : 0;
            wrongTurns.put(node, turns);
            if (turns == STEADY_TURNS) {
                LOG.warn("{}", complaint(node, offsets.ahead(node)));
            } else if (turns == 0 && before >= STEADY_TURNS) {
                LOG.info("the clock of node {} is in sync again", node);
            }
        }
    }

    private static String complaint(String node, long aheadNanos) {
        return String.format(
                Locale.ROOT,
                "the clock of node %s is %.1f s %s those of most nodes: let NTP set it (timedatectl set-ntp true)",
                node,
                Math.abs(aheadNanos) / NANOS_PER_SECOND,
                aheadNanos > 0 ? "ahead of" : "behind");
    }
}

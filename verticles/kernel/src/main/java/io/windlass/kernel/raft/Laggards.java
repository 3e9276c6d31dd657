package io.windlass.kernel.raft;

import io.microraft.RaftEndpoint;
import io.windlass.kernel.ports.Clock;
import java.util.HashMap;
import java.util.Map;

/**
 * The positions that the other members have reported to this leader lately. Used on the Raft loop.
 */
final class Laggards {
    /** The time for which a silent member is expected back: enough for a restart. */
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Clock clock;
    private final Map<Object, Heard> heard = new HashMap<>();

    private record Heard(long index, long atNanos) {}

    Laggards(Clock clock) {
        this.clock = clock;
    }

    /** Notes that a member has the entries up to {@code index}. */
    void heard(RaftEndpoint member, long index) {
        heard.put(member.getId(), new Heard(index, clock.monotonicNanos()));
    }

    /** The lowest of the positions; the maximum if there is none. */
    long lowest() {
        long lowest = Long.MAX_VALUE;
        for (Heard one : heard.values()) {
            if (one.index < lowest && clock.monotonicNanos() - one.atNanos < PATIENCE_NANOS) {
                lowest = one.index;
            }
        }
        return lowest;
    }
}

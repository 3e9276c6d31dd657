package io.windlass.kernel.raft;

import io.microraft.RaftEndpoint;
import io.microraft.report.RaftNodeReport;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.raft.replica.Member;
import java.util.HashMap;
import java.util.Map;

/**
 * The positions and silences of the other members, as this leader knows them. Used on the Raft loop.
 */
final class Laggards {
    /** The time for which a silent member is expected back: enough for a restart. */
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Clock clock;
    private final long lostMillis;
    private final Map<Object, Heard> heard = new HashMap<>();

    /** By node, the time of the first JOIN since its present member was last heard. */
    private final Map<String, Long> contestedMillis = new HashMap<>();

    private record Heard(long index, long atNanos) {}

    Laggards(Clock clock, long lostMillis) {
        this.lostMillis = lostMillis;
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

    /**
     * Whether a member has stayed silent while another one of its node kept asking. A single JOIN may be a late one of
     * a disk that is gone, and a member that reads its own removal stops for good.
     */
    boolean isGone(RaftEndpoint earlier, RaftNodeReport report) {
        long now = new ScaledClock(clock).millis();
        long answered = report.getHeartbeatTimestamps().getOrDefault(earlier, now);
        long since = contestedMillis.merge(
                Member.node(earlier.getId().toString()), now, (first, latest) -> answered > first ? latest : first);
        return now - since > lostMillis / 2;
    }
}

package io.windlass.kernel.raft;

import io.microraft.RaftEndpoint;
import io.microraft.report.RaftNodeReport;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.raft.replica.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The positions and silences of the other members, as this leader knows them. Used on the Raft loop.
 */
final class Laggards {
    /** The time for which a silent member is expected back: enough for a restart. */
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    /** A member stays in sync for a leader timeout and this long, so that a busy machine does not drop out. */
    private static final long GRACE_NANOS = 3_000_000_000L;

    private final Clock clock;
    private final long lostMillis;
    private final Map<Object, Heard> heard = new HashMap<>();

    /** By node, the time of the first JOIN since its present member was last heard. */
    private final Map<String, Long> contestedMillis = new HashMap<>();

    /** By member, the last answer that reached {@link #dueIndex}. */
    private final Map<Object, Heard> caughtUp = new HashMap<>();

    private Set<Object> inSync = Set.of();
    private long dueIndex;

    private record Heard(long index, long atNanos) {}

    Laggards(Clock clock, long lostMillis) {
        this.lostMillis = lostMillis;
        this.clock = clock;
    }

    /** Notes that a member has the entries up to {@code index}. */
    void heard(RaftEndpoint member, long index) {
        Heard answer = new Heard(index, clock.monotonicNanos());
        heard.put(member.getId(), answer);
        if (index >= dueIndex && caughtUp.put(member.getId(), answer) == null) {
            inSync = Set.copyOf(caughtUp.keySet());
        }
    }

    /** Call once a second: from now on, only answers that reach {@code index} keep a member in sync. */
    void expect(long index) {
        dueIndex = index;
        long keptNanos = GRACE_NANOS + lostMillis / ScaledClock.FACTOR * 1_000_000;
        if (caughtUp.values().removeIf(last -> clock.monotonicNanos() - last.atNanos > keptNanos)) {
            inSync = Set.copyOf(caughtUp.keySet());
        }
    }

    /** The ids of the other members that have lately had all committed entries, like Kafka's in-sync replicas. */
    Set<Object> inSync() {
        return inSync;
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

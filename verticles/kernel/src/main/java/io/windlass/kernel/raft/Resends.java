package io.windlass.kernel.raft;

import java.util.HashMap;
import java.util.Map;

/**
 * Backs off the repetitions of unanswered appends. MicroRaft repeats a whole batch with its heartbeats, which would
 * keep a slow link or member busy with copies.
 *
 * <p>Used on the Raft loop.
 */
final class Resends {
    private static final long PAUSE_NANOS_MIN = 200_000_000L;
    private static final long PAUSE_NANOS_MAX = 3_200_000_000L;

    private final Map<String, Sent> newest = new HashMap<>();

    private record Sent(int term, long previous, long atNanos, long pauseNanos) {}

    /** Notes that the entries after {@code previous} go to a member; false if it is too early to repeat them. */
    boolean trySend(String member, int term, long previous, long nowNanos) {
        Sent last = newest.get(member);
        boolean isSame = last != null && last.term == term && last.previous == previous;
        if (isSame && nowNanos - last.atNanos < last.pauseNanos) {
            return false;
        }
        long pause = isSame ? Math.min(2 * last.pauseNanos, PAUSE_NANOS_MAX) : PAUSE_NANOS_MIN;
        newest.put(member, new Sent(term, previous, nowNanos, pause));
        return true;
    }
}

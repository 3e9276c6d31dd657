package io.windlass.features.leaderboard.ranking;

/**
 * A ring buffer of a leaderboard's latest score increases, used to find who has just overtaken a
 * watched user.
 */
public final class RecentGains {
    /** The member of a gain whose row was purged. */
    public static final int NOBODY = -1;

    /** The capacity. A watcher that falls further behind may miss the overtaker. */
    private static final int KEPT = 256;

    static final int BYTES = KEPT * (Integer.BYTES + Long.BYTES);

    private final int[] members = new int[KEPT];
    private final long[] before = new long[KEPT];
    private long count;

    /** The number of gains so far. */
    public long count() {
        return count;
    }

    /** Records that {@code member} is new or has risen from {@code score}. */
    public void add(int member, long score) {
        members[slot(count)] = member;
        before[slot(count)] = score;
        count++;
    }

    public void renumber(int from, int to) {
        for (int i = 0; i < KEPT; i++) {
            members[i] = members[i] == from ? to : members[i];
        }
    }

    /** The member of gain {@code number}, counted from 0, which must still be in the buffer. */
    public int member(long number) {
        return members[slot(number)];
    }

    /** The member's score before gain {@code number}. */
    public long before(long number) {
        return before[slot(number)];
    }

    /** The number of the oldest buffered gain at or after {@code since}. */
    public long oldest(long since) {
        return Math.max(since, count - KEPT);
    }

    private static int slot(long number) {
        return (int) (number % KEPT);
    }
}

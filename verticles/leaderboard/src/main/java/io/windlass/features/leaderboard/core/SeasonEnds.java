package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.table.RowFollower;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The times at which seasons of leaderboards end. Used on the partition's loop. */
public final class SeasonEnds implements RowFollower {
    private static final int ENTRY_BYTES = 104;

    /** The maximum number of seasons closed per poll; the rest wait for the next poll. */
    private static final int COUNT_MAX = 1_000;

    /** Ordered by end time, then by leaderboard number. */
    private final TreeMap<End, CloseSeason> ends = new TreeMap<>();

    private record End(long nanos, long leaderboard) implements Comparable<End> {
        @Override
        public int compareTo(End other) {
            int byTime = Long.compare(nanos, other.nanos);
            return byTime != 0 ? byTime : Long.compare(leaderboard, other.leaderboard);
        }
    }

    @Override
    public void leaves(int row, long[] words, int at) {
        Leaderboard leaderboard = Leaderboard.ROWS.read(words, at);
        ends.remove(new End(leaderboard.endsAtNanos(), leaderboard.number()));
    }

    @Override
    public void enters(int row, long[] words, int at) {
        Leaderboard leaderboard = Leaderboard.ROWS.read(words, at);
        if (leaderboard.endsAtNanos() != Leaderboard.NEVER) {
            ends.put(
                    new End(leaderboard.endsAtNanos(), leaderboard.number()),
                    new CloseSeason(leaderboard.number(), leaderboard.season()));
        }
    }

    /** The commands that end the seasons whose time is up. */
    public List<Command<Leaderboards>> due(Deadlines deadlines) {
        return ends.entrySet().stream()
                .limit(COUNT_MAX)
                .takeWhile(end -> deadlines.isDue(end.getKey().nanos()))
                .<Command<Leaderboards>>map(Map.Entry::getValue)
                .toList();
    }

    @Override
    public long memoryBytes() {
        return (long) ends.size() * ENTRY_BYTES;
    }
}

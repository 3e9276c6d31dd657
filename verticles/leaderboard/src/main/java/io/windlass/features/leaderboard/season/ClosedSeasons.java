package io.windlass.features.leaderboard.season;

import io.windlass.kernel.table.RowFollower;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** Indexes closed seasons by the sequence of their last change. Used on the partition's loop. */
public final class ClosedSeasons implements RowFollower {
    private static final int ENTRY_BYTES = 104;

    private final TreeMap<Long, ClosedSeason> byChange = new TreeMap<>();
    private long changes;

    @Override
    public void leaves(int row, long[] words, int at) {
        changes++;
        byChange.remove(ClosedSeason.ROWS.read(words, at).changedAt());
    }

    @Override
    public void enters(int row, long[] words, int at) {
        ClosedSeason season = ClosedSeason.ROWS.read(words, at);
        byChange.put(season.changedAt(), season);
    }

    /** Returns the first final season whose last change is later than {@code sequence}. */
    public Optional<ClosedSeason> changedAfter(long sequence, LongPredicate isFinal) {
        return byChange.tailMap(sequence, false).values().stream()
                .filter(one -> isFinal.test(one.season()))
                .findFirst();
    }

    /** The number of seasons that were corrected or deleted. */
    public long changes() {
        return changes;
    }

    @Override
    public long memoryBytes() {
        return (long) byChange.size() * ENTRY_BYTES;
    }
}

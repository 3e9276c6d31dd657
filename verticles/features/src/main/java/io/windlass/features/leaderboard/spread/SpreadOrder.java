package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Merges the entries that the partitions return for a spread leaderboard. */
public final class SpreadOrder {
    private SpreadOrder() {}

    /** Sorts by descending score. The sort is stable. */
    static List<Entry> sorted(List<Entry> entries) {
        return entries.stream()
                .sorted(Comparator.comparingLong((Entry one) -> one.points().first()).reversed())
                .toList();
    }

    /** Sorts the entries and assigns shared ranks, starting at 1. */
    public static List<Entry> fromTheTop(List<Entry> entries) {
        List<Entry> ranked = new ArrayList<>();
        for (Entry entry : sorted(entries)) {
            int before = ranked.size() - 1;
            boolean isLevel =
                    before >= 0 && ranked.get(before).points().first() == entry.points().first();
            long rank = isLevel ? ranked.get(before).rank() : ranked.size() + 1L;
            ranked.add(new Entry(rank, entry.user(), entry.points()));
        }
        return ranked;
    }
}

package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.spread.SpreadQuery.Round;
import io.windlass.features.leaderboard.spread.SpreadQuery.Step;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Computes the global ranks of members by counting the better scores in all partitions. */
final class SpreadCount implements Round<Map<Long, Long>> {
    private final List<Entry> entries;
    private final Function<List<Entry>, Step> end;
    private final Map<Long, Long> above = new TreeMap<>();

    /**
     * @param entries the members to rank; their current ranks are ignored
     * @param end receives the ranked entries and returns the next step
     */
    SpreadCount(List<Entry> entries, Function<List<Entry>, Step> end) {
        this.entries = entries;
        this.end = end;
        entries.forEach(entry -> above.put(entry.points().first(), 0L));
    }

    @Override
    public SpreadQuery.Reader<Map<Long, Long>> reader(int partition) {
        return new SpreadReaders.CountAbove(List.copyOf(above.keySet()));
    }

    @Override
    public void add(Map<Long, Long> part) {
        part.forEach((score, count) -> above.merge(score, count, Long::sum));
    }

    @Override
    public Step end() {
        return end.apply(entries.stream()
                .map(entry -> entry.ranked(above.get(entry.points().first()) + 1))
                .toList());
    }
}

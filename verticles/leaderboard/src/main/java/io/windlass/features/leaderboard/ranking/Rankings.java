package io.windlass.features.leaderboard.ranking;

import io.windlass.base.collect.RankTree;
import io.windlass.features.leaderboard.score.Score;
import java.util.HashMap;
import java.util.Map;

/** The rankings of a partition, by the numbers of their seasons. */
public final class Rankings {
    /** A ranking without its trees, and its entry in the map. */
    private static final int ENTRY_BYTES = 160;

    private final RankTree.Order order;
    private final Map<Long, Ranking> bySeason = new HashMap<>();
    private final Ranking empty;
    private long treeBytes;

    /** Consecutive scores are often for the same season. */
    private long lastSeason;

    private Ranking last;

    public Rankings(RankTree.Order order) {
        this.order = order;
        this.empty = new Ranking(order);
        this.last = empty;
    }

    /** The ranking of a season, only to be read. */
    public Ranking find(long season) {
        return season == lastSeason ? last : bySeason.getOrDefault(season, empty);
    }

    /** The ranking of a season, which stays until {@link #release}. */
    public Ranking open(long season) {
        if (season != lastSeason) {
            last = bySeason.computeIfAbsent(season, any -> new Ranking(order));
            lastSeason = season;
        }
        return last;
    }

    /** Frees the ranking of a season if it is empty. */
    public void release(long season) {
        if (bySeason.containsKey(season) && find(season).size() == 0) {
            treeBytes -= bySeason.remove(season).countedBytes();
            lastSeason = 0;
            last = empty;
        }
    }

    /** Takes a row of {@link Score}; true if it is the only member of its season. */
    public boolean add(int row, long[] words, int at) {
        long reached = words[at + Score.REACHED_AT];
        if (Score.isTombstone(reached)) {
            return false;
        }
        Ranking ranking = open(Score.season(words[at + Score.OWNERS]));
        if (Score.isRankedHere(reached)) {
            ranking.add(
                    Score.merit(words[at + Score.FIRST], reached),
                    row,
                    words[at + Score.SECOND],
                    Score.withoutOrdinal(reached));
        } else {
            ranking.countOutside(1);
        }
        treeBytes += ranking.growth();
        return ranking.size() == 1;
    }

    /** Gives up a row of {@link Score}; true if it was the only member of its season. */
    public boolean remove(int row, long[] words, int at) {
        long reached = words[at + Score.REACHED_AT];
        if (Score.isTombstone(reached)) {
            return false;
        }
        Ranking ranking = open(Score.season(words[at + Score.OWNERS]));
        if (Score.isRankedHere(reached)) {
            ranking.remove(Score.merit(words[at + Score.FIRST], reached), row);
        } else {
            ranking.countOutside(-1);
        }
        treeBytes += ranking.growth();
        return ranking.size() == 0;
    }

    public long memoryBytes() {
        return treeBytes + (long) bySeason.size() * ENTRY_BYTES;
    }
}

package io.windlass.features.leaderboard.ranking;

import io.windlass.base.collect.RankTree;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.table.Rows;

/** Breaks ties by the better sub-score, the earlier event, then {@link Score#tieBreak}, which no purge changes. */
public record BySecondPoints(Rows<Score> scores) implements RankTree.Order {
    @Override
    public boolean isBefore(int member, int other) {
        long second = scores.wordAt(member, Score.SECOND);
        long otherSecond = scores.wordAt(other, Score.SECOND);
        long reached = scores.wordAt(member, Score.REACHED_AT);
        if (second != otherSecond) {
            return Score.merit(second, reached) > Score.merit(otherSecond, reached);
        }
        long otherReached = scores.wordAt(other, Score.REACHED_AT);
        if (Score.withoutOrdinal(reached) != Score.withoutOrdinal(otherReached)) {
            return Score.withoutOrdinal(reached) < Score.withoutOrdinal(otherReached);
        }
        return reached != otherReached
                ? reached < otherReached
                : scores.wordAt(member, Score.OWNERS) < scores.wordAt(other, Score.OWNERS);
    }

    @Override
    public boolean isLevel(int member, int other) {
        return scores.wordAt(member, Score.FIRST) == scores.wordAt(other, Score.FIRST)
                && scores.wordAt(member, Score.SECOND) == scores.wordAt(other, Score.SECOND);
    }
}

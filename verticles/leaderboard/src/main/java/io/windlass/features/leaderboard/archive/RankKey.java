package io.windlass.features.leaderboard.archive;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import java.util.List;

/**
 * The position of a score in the order of its season.
 *
 * @param reference the {@link Score#tieBreak} while the score was in memory
 */
public record RankKey(Points points, long reachedAt, long reference, boolean isAscending)
        implements Comparable<RankKey> {
    public static RankKey of(Score row) {
        return new RankKey(row.points(), row.reachedAt(), row.tieBreak(), row.isAscending());
    }

    public Held held() {
        return new Held(points, reachedAt);
    }

    /** Whether its points are better than {@code other}, or equal if {@code withTies}. */
    public boolean isAhead(Points other, boolean withTies) {
        int sign = Points.ORDER.compare(points(), other);
        return sign == 0 ? withTies : (sign < 0) == isAscending;
    }

    @Override
    public int compareTo(RankKey other) {
        if (!points().equals(other.points())) {
            return isAhead(other.points(), false) ? -1 : 1;
        }
        return reachedAt == other.reachedAt
                ? Long.compare(reference, other.reference)
                : Long.compare(reachedAt, other.reachedAt);
    }

    /** The numbers of a cursor, which rise with the places. Partitions break ties of points. */
    public List<Long> numbers(long season, long partition) {
        long[] row = new long[Score.ROWS.words()];
        Score.ROWS.write(new Score(new Id128(0, 0), points(), reachedAt, season, 0, false, isAscending, 0), row, 0);
        long reached = row[Score.REACHED_AT];
        return List.of(
                ~Score.merit(points().first(), reached),
                ~Score.merit(points().second(), reached),
                partition,
                reached,
                row[Score.OWNERS] + reference);
    }
}

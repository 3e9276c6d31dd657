package io.windlass.features.leaderboard.score;

import java.util.Comparator;

/**
 * The points of a member.
 *
 * @param first the score
 * @param second the sub-score, which breaks ties
 */
public record Points(long first, long second) {
    public static final Points NONE = new Points(0, 0);
    public static final Comparator<Points> ORDER =
            Comparator.comparingLong(Points::first).thenComparingLong(Points::second);

    boolean isHigherThan(Points other) {
        return first != other.first ? first > other.first : second > other.second;
    }
}

package io.windlass.features.leaderboard.score;

/**
 * The points of a member.
 *
 * @param first the score
 * @param second the sub-score, which breaks ties
 */
public record Points(long first, long second) {
    public static final Points NONE = new Points(0, 0);

    boolean isHigherThan(Points other) {
        return first != other.first ? first > other.first : second > other.second;
    }
}

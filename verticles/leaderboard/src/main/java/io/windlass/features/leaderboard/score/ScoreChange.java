package io.windlass.features.leaderboard.score;

/**
 * The change to one member's score: entry u32 | previous score | points u64 u64.
 *
 * @param entry the index of the command's first entry for this member
 * @param before the previous score
 * @param after the new points
 */
public record ScoreChange(int entry, Held before, Points after) {
    /** This change if the events from the sequence {@code first} on are logged {@code by} sequences later. */
    public ScoreChange moved(long first, int by) {
        return before.since() < first
                ? this
                : new ScoreChange(entry, new Held(before.points(), before.since() + by), after);
    }
}

package io.windlass.features.leaderboard.score;

/**
 * The change to one member's score: entry u32 | previous score | points u64 u64.
 *
 * @param entry the index of the command's first entry for this member
 * @param before the previous score
 * @param after the new points
 */
public record ScoreChange(int entry, Held before, Points after) {}

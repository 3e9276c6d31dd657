/**
 * The rows, commands and events of leaderboards, and the rank trees. Start with {@code
 * ReportScore}, {@code Scored} and {@code LeaderboardView}.
 *
 * <p>A {@code Cron} schedule ends a season with {@code CloseSeason}, and starts the next one with
 * no members. {@code RevokeScores} rolls a score back along the chain that {@code ScoreHistory}
 * reads.
 */
package io.windlass.features.leaderboard.core;

/**
 * The state, commands and events of leaderboards. Start with {@code
 * ReportScore}, {@code Scored} and {@code LeaderboardView}.
 *
 * <p>A {@code Cron} schedule ends a season with {@code CloseSeason}, and starts the next one with
 * no members.
 */
package io.windlass.features.leaderboard.core;

/**
 * Presents a leaderboard as a sorted set on the Redis port. Start with {@code SortedSetCommands}.
 */
package io.windlass.features.leaderboard.resp;

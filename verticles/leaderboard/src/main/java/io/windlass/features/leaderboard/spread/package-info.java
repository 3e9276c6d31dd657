/**
 * Reads that combine all partitions, for leaderboards whose scores go to their users' partitions.
 * Start with {@code SpreadRanks}.
 */
package io.windlass.features.leaderboard.spread;

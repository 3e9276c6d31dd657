/** The row of a leaderboard, its rules, and the keys of its players. */
package io.windlass.features.leaderboard.board;

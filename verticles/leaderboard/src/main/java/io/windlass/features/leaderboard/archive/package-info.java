/** The rows that leave memory for files: scores of past seasons, and what old events need of deleted leaderboards. */
package io.windlass.features.leaderboard.archive;

/** The row of a score, and the effect of a report on it. */
package io.windlass.features.leaderboard.score;

/** The history of a score in the log, and its rollback. */
package io.windlass.features.leaderboard.revocation;

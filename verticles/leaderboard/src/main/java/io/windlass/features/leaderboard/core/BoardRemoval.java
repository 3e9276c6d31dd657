package io.windlass.features.leaderboard.core;

/**
 * A command that removes scores, now or by an expiry. On an {@linkplain Members#isOwned owned} leaderboard it needs the
 * right to operate and enters the audit trail, whichever request has led to it.
 */
public interface BoardRemoval {
    /** The id of the leaderboard. */
    String key();
}

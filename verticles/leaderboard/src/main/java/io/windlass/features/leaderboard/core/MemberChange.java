package io.windlass.features.leaderboard.core;

/** A command that changes the scores of the members it names, on one leaderboard. */
sealed interface MemberChange extends LeaderboardCommand permits PutScores, RemoveMembers {
    /** The tenant of the leaderboard. */
    int tenant();

    /** The id of the leaderboard. */
    String leaderboard();
}

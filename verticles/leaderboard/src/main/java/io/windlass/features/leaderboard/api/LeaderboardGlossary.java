package io.windlass.features.leaderboard.api;

import io.windlass.kernel.field.Glossary;

/** The OpenAPI descriptions of the leaderboard request and response fields. */
public final class LeaderboardGlossary {
    public static final Glossary GLOSSARY = Glossary.of("""
                    around: The entries next to the user, the user included.
                    backend: The engine that keeps the scores: this node, or a Redis server.
                    began_at: The time when the season began.
                    decimals: The digits that a score may have after the decimal point; 0 if missing. It never changes.
                    delta: The points to add; they may be negative, and have a fraction if the leaderboard has decimals.
                    ended_at: The time when the season ended; null for the current one.
                    entries: The entries, best first.
                    event_id: The idempotency key of the report, scoped to the user; a retry \
                    returns the first answer.
                    from: The log position of the first score to revoke.
                    grace_seconds: The time after the end of a season in which a report may still name it; 0 if missing.
                    id: The name of the leaderboard.
                    leaderboards: The leaderboards, by id.
                    lost_score: The user's score before the revocation.
                    members_are_users: Whether members are end users, whose erasure removes them; missing if not set.
                    readable_by_tokens: Whether tokens and JWTs may read the leaderboard; missing if not set.
                    metadata: Application-defined strings of the score; null clears them.
                    reported_at: The time at which the node took the report.
                    name: The name of the user, for all seasons; null clears it.
                    next_reset_at: The time when the season ends; null for never.
                    opened_at: The time when the leaderboard was opened.
                    operator: The effect of a report: add, keep the best, set or subtract.
                    order: Whether the highest score wins (desc) or the lowest (asc).
                    partition: Whether members are in a single partition, hashed over all, or divided by score range.
                    percentile: The percentage of the other users who rank below this user.
                    position: The position of the event in the log.
                    prefix: The start of the ids.
                    ranges: For partition range, the scores at which a new range begins.
                    rank: The rank, counted from 1.
                    reason: The reason for the revocation, for the audit trail.
                    reset: The times at which a new season begins, as a cron expression; null for never. Answers \
                    show names as numbers, and a step such as 0/15 as 0-59/15. If daylight saving time skips a time, \
                    the season ends when the clocks jump.
                    revoked_at: The time when the scores were revoked.
                    score: The points. They may have a fraction if the leaderboard has decimals.
                    scores: The reports, decided in this order.
                    season: The number of the season, counted from 1.
                    seasons: The seasons, newest first.
                    subscore: A second number that breaks ties.
                    tie: The ranks of ties: first (1 2 3 4), shared (1 2 2 4) or dense (1 2 2 3).
                    time_zone: The time zone of reset; null for UTC.
                    top: The best entries.
                    total: The number of users with a score.
                    user: The id of the user.
                    users: The ids of the users to look up.
                    ?season: The number of the season; by default the running one.
                    ?n: The number of neighbours on each side.
                    POST /v1/leaderboards/{id}/scores: A report without season counts for the running one. One that \
                    names a season whose grace is over gets season-closed, and counts nowhere.
                    POST /v1/leaderboards/{id}/scores/batch: With Idempotency-Key, an item without an id gets \
                    `KEY~TAG~N`: TAG is a hash of the item and N counts equal items, so a retry may change their \
                    order.
                    POST /v1/leaderboards/{id}/users/{user}/revoke: A score has no history from before a Redis \
                    command has copied it, or has given its key more decimals. A revocation that reaches back so far \
                    gets score-was-copied.
                    PUT /v1/leaderboards/{id}/settings: null removes a mark. With readable_by_tokens false, tokens \
                    get 403, their lists omit the leaderboard, and their open streams send deleted.
                    DELETE /v1/leaderboards/{id}/seasons/{season}: The other seasons keep their numbers.
                    DELETE /v1/users/{user_id}/scores: The answer to a token names only the leaderboards that it may \
                    read.
                    GET /v1/players: It has the players of current seasons, and the names of earlier ones. The list \
                    has no order, and its pages may repeat a player while scores are removed.
                    """);

    private LeaderboardGlossary() {}
}

package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.endpoint.Preconditions;
import java.util.List;
import java.util.stream.Stream;

/** The refusals of leaderboards, in order of precedence. None is logged. */
public enum LeaderboardRejection implements Rejection {
    /** The leaderboard of the path does not exist. */
    LEADERBOARD_NOT_FOUND(1088, 404, Retry.NEVER, "There is no such leaderboard"),
    /** The id was opened with other rules. */
    LEADERBOARD_EXISTS_DIFFERENT(
            1089, 409, Retry.NEVER, "The leaderboard already exists with a different configuration"),
    /** The partition has run out of season numbers. */
    LEADERBOARDS_EXHAUSTED(1090, 409, Retry.NEVER, "The limit of leaderboards is reached"),
    /** The user has no score here. */
    USER_NOT_RANKED(1091, 404, Retry.NEVER, "The user has no score on this leaderboard"),
    /** The event_id was used for a different report; its first outcome stands. */
    EVENT_EXISTS_DIFFERENT(1092, 422, Retry.NEW_ID, "The event_id was used for a different report"),
    /** The score would exceed 64 bits. */
    SCORE_OUT_OF_RANGE(1093, 422, Retry.NEW_ID, "The score would exceed 64 bits"),
    /** The leaderboard has no such season yet, or it was deleted. */
    SEASON_NOT_FOUND(1094, 404, Retry.NEVER, "The leaderboard has no such season"),
    /** Other scores of the leaderboard were revoked since this request was read. */
    REVOKED_MEANWHILE(1095, 409, Retry.SAME_ID, "Another revocation came first"),
    /** The request needs all members in one partition. */
    LEADERBOARD_SPREAD(
            1096,
            409,
            Retry.NEVER,
            "The leaderboard has members in several" + " partitions, which this request does not support"),
    /** The leaderboard needs an external engine, but none is configured. */
    BACKEND_MISSING(1097, 409, Retry.NEVER, "The node has no Redis: set redis.server"),
    /** A member's score differs from the one that the command expects. */
    SCORES_CHANGED_MEANWHILE(1098, 409, Retry.SAME_ID, "A score was modified concurrently"),
    /** See {@link Lifecycle#wouldMixCopies}. */
    PARTITIONING_DIFFERS(
            1099,
            409,
            Retry.NEVER,
            "A deleted leaderboard with another partitioning had this id, and its copy in Redis: use another id"),
    /** Only a past season can be deleted. */
    SEASON_RUNNING(1146, 409, Retry.SAME_ID, "The season is running: end it first"),
    /** A report names a season whose grace is over. */
    SEASON_CLOSED(1147, 409, Retry.NEVER, "The season has ended, and its grace_seconds are over"),
    /** The frames of the binary protocol have whole scores. */
    LEADERBOARD_HAS_DECIMALS(1148, 409, Retry.NEVER, "The leaderboard has decimals: report its scores as JSON"),
    /**
     * A revocation reaches back to a union, a rename or a gain of decimals, before which the leaderboard has no
     * history.
     */
    SCORE_WAS_COPIED(1149, 409, Retry.NEVER, "The score was copied or rescaled since: report the right score");

    private final Terms terms;

    LeaderboardRejection(int number, int status, Retry retry, String title) {
        this.terms = new Terms(number, status, retry, title);
    }

    /** These refusals, those of Redis keys, and that of a precondition. */
    public static List<Rejection> all() {
        return Stream.<Rejection[]>of(values(), KeyRejection.values(), Preconditions.Refusal.values())
                .flatMap(Stream::of)
                .toList();
    }

    @Override
    public Terms terms() {
        return terms;
    }
}

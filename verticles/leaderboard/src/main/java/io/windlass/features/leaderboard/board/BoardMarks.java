package io.windlass.features.leaderboard.board;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.record.UserSettings;
import java.util.Optional;

/**
 * The rules of a leaderboard for end users. An empty one was never set.
 *
 * @param isRedisKey whether the Redis port has opened it, so that the tenant's defaults apply
 */
public record BoardMarks(Optional<Boolean> membersAreUsers, Optional<Boolean> readableByTokens, boolean isRedisKey) {
    public static final BoardMarks NONE = new BoardMarks(Optional.empty(), Optional.empty(), false);
    public static final Malformed UNREADABLE =
            new Malformed(Malformed.FORBIDDEN, "id", "only a key reads this leaderboard: readable_by_tokens is off");

    /** Without stored marks, one is a Redis key unless something shows that it was created over HTTP. */
    public static BoardMarks of(Leaderboard board, Optional<BoardMarks> stored, String zone) {
        boolean isRedisKey = !board.isClaimed()
                && board.rules().equals(Leaderboard.Rules.USUAL)
                && !board.isAscending()
                && board.resetReference() == 0
                && zone.equals("UTC");
        return stored.orElseGet(() -> new BoardMarks(Optional.empty(), Optional.empty(), isRedisKey));
    }

    public boolean areSet() {
        return membersAreUsers.isPresent() || readableByTokens.isPresent();
    }

    /** Whether a caller must not read it; see {@link UserSettings#ofToken}. */
    public boolean hideFrom(Optional<UserSettings> token) {
        return token.isPresent()
                && !readableByTokens.orElse(!isRedisKey || token.get().redisReadableByTokens());
    }

    /** Whether its members are users; empty if nobody has said so. */
    public Optional<Boolean> haveUsers(UserSettings defaults) {
        return membersAreUsers.or(() -> isRedisKey ? defaults.redisMembersAreUsers() : Optional.empty());
    }
}

package io.windlass.features.leaderboard.revocation;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Rolls a user's score back to its value before a given event.
 *
 * @param player the user and leaderboard
 * @param season the number of the season
 * @param from the sequence of the first event to revoke
 * @param reason free text for the audit trail
 * @param then the score to restore, read from the log
 * @param revokedAt the leaderboard's latest revocation when {@code then} was read; detects
 *     concurrent revocations
 */
@Message(value = 0x0207, format = 1)
public record RevokeScores(Player player, @Width(4) long season, long from, String reason, Held then, long revokedAt)
        implements RecordCommand<Leaderboards>, FreesSpace {
    /** The key of the user in that season. */
    Id128 member() {
        return Leaderboard.member(player.member(), season);
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        Optional<Leaderboard> leaderboard = state.find(player.leaderboardName());
        if (leaderboard.filter(row -> state.lifecycle().hasSeason(row, season)).isEmpty()) {
            return Outcome.refused(LeaderboardRejection.LEADERBOARD_NOT_FOUND);
        }
        if (leaderboard.get().revokedAt() != revokedAt) {
            return Outcome.refused(LeaderboardRejection.REVOKED_MEANWHILE);
        }
        Leaderboard board = leaderboard.get().in(season, Leaderboard.NEVER);
        Optional<Held> now = state.past.held(board, player);
        if (now.isEmpty()) {
            return Outcome.refused(LeaderboardRejection.USER_NOT_RANKED);
        }
        return now.get().since() < from
                ? Outcome.answered(
                        ScoresRevoked.nothing(player.user(), now.get().points(), state.decimals(board)))
                : state.past.restoring(
                        board,
                        player,
                        state.winners()
                                .correcting(
                                        season,
                                        new ScoresRevoked(
                                                leaderboard.get().number(),
                                                now.get().points(),
                                                this),
                                        new LateRevocationNoted(this)));
    }

    @Override
    public boolean isAlwaysPlanned() {
        return true;
    }

    /** A season that has ended is corrected by the {@link ScoresRevoked} that follows. */
    @Message(value = 0x02BE, format = 4)
    public record LateRevocationNoted(RevokeScores cause) implements RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.winners().correct(cause.player, cause.season, moment);
        }
    }
}

package io.windlass.features.leaderboard.core;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * Finds a user's score before a given event by following the user's score events backwards through
 * the log.
 */
public final class ScoreHistory implements Question<Leaderboards> {
    private final Player player;
    private final Optional<Long> season;
    private final Moment from;
    private final String reason;
    private RevokeScores command;

    /**
     * @param season the ordinal of the season; empty for the current one
     * @param from the position of the first event to revoke; its time is ignored
     * @param reason the reason to record with the revocation
     */
    public ScoreHistory(Player player, Optional<Long> season, Moment from, String reason) {
        this.player = player;
        this.season = season;
        this.from = from;
        this.reason = reason;
    }

    /** The command that restores the score; null until the query has succeeded. */
    public RevokeScores command() {
        return command;
    }

    @Override
    public Finding<Leaderboards> ask(Leaderboards committed, Moment now) {
        if (now.partition() != from.partition()) {
            String detail = "the leaderboard has positions like " + now.position();
            return new Finding.Found<>(
                    new Malformed(
                            LeaderboardFields.INVALID_POSITION,
                            LeaderboardFields.FROM.name(),
                            detail));
        }
        Optional<Leaderboard> newest = committed.find(player.leaderboardName());
        if (newest.isEmpty()) {
            return refused(LeaderboardRejection.LEADERBOARD_NOT_FOUND);
        }
        Optional<Leaderboard> leaderboard = committed.inSeason(newest.get(), season);
        if (leaderboard.isEmpty()) {
            return refused(LeaderboardRejection.SEASON_NOT_FOUND);
        }
        return committed
                .score(leaderboard.get(), player)
                .map(score -> back(leaderboard.get(), score.held()))
                .orElse(refused(LeaderboardRejection.USER_NOT_RANKED));
    }

    private Finding<Leaderboards> back(Leaderboard leaderboard, Held held) {
        if (!held.isNothing() && held.since() >= from.sequence()) {
            return new Finding.Logged<>(
                    held.since(),
                    (state, event, moment) ->
                            back(leaderboard, ((ScoreEvent) event).before(player)));
        }
        command =
                new RevokeScores(
                        player,
                        leaderboard.season(),
                        from.sequence(),
                        reason,
                        held,
                        leaderboard.revokedAt());
        return new Finding.Found<>(Answer.done(out -> {}));
    }

    private static Finding<Leaderboards> refused(LeaderboardRejection why) {
        return new Finding.Found<>(Answer.rejected(why));
    }
}

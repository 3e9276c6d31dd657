package io.windlass.features.leaderboard.revocation;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.Optional;

/**
 * A user's score was rolled back.
 *
 * @param leaderboard the number of the leaderboard
 * @param lost the user's points before the rollback
 * @param cause the command
 */
@Message(value = 0x0286, format = 1)
public record ScoresRevoked(@Width(4) long leaderboard, Points lost, RevokeScores cause)
        implements RecordEvent<Leaderboards> {
    @Override
    public void evolve(Leaderboards state, Moment moment) {
        state.revoke(leaderboard, cause.season(), cause.member(), cause.then(), moment.sequence());
    }

    /** The answer when there is nothing to revoke. */
    static Answer nothing(String user, Points points, int decimals) {
        return Answer.done(out -> LeaderboardDocuments.points(out, user, points, decimals));
    }

    @Override
    public Answer answer(Leaderboards state, Moment moment) {
        int decimals = BoardOptions.of(state.options, leaderboard).decimals();
        return Answer.done(out -> {
            LeaderboardDocuments.held(out, cause.player().user(), cause.then(), decimals);
            out.text("position", moment.position());
        });
    }

    @Override
    public Answer settled(Leaderboards committed, Answer answer) {
        return committed.view().ranked(answer, leaderboard, cause.member());
    }

    @Override
    public List<Notice> notices(Leaderboards committed, Moment moment) {

        return List.of(LeaderboardDocuments.notice(
                cause.player(),
                committed.freed.ordinal(cause.season(), moment),
                restored(),
                committed.freed.board(leaderboard, moment).decimals()));
    }

    /** This event as an entry in the list of revocations. */
    public Document document(Leaderboards state, Moment moment) {
        int decimals = BoardOptions.of(state.options, leaderboard).decimals();
        int season = state.freed.ordinal(cause.season(), moment);
        String from = state.forks.ancestry(moment.partition()).partitionAt(cause.from()) + ":" + cause.from();
        return out -> {
            LeaderboardDocuments.held(out, cause.player().user(), cause.then(), decimals);
            Units.write(out, "lost_score", lost.first(), decimals);
            out.number("season", season);
            out.text("from", from);
            out.text("reason", cause.reason());
            out.text("position", moment.position());
            out.text("revoked_at", Timestamps.format(moment.timeNanos()));
        };
    }

    private Optional<Points> restored() {
        return Optional.of(cause.then()).filter(held -> !held.isNothing()).map(Held::points);
    }
}

package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Timestamps;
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
        implements LeaderboardEvent, RecordEvent<Leaderboards> {
    @Override
    public void evolve(Leaderboards state, Moment moment) {
        state.revoke(this, moment.sequence());
    }

    /** The answer when there is nothing to revoke. */
    static Answer nothing(String user, Points points) {
        return Answer.done(out -> LeaderboardDocuments.points(out, user, points));
    }

    @Override
    public Answer answer(Leaderboards state, Moment moment) {
        return Answer.done(out -> {
            LeaderboardDocuments.held(out, cause.player().user(), cause.then());
            out.text("position", moment.position());
        });
    }

    @Override
    public Answer settled(Leaderboards committed, Answer answer) {
        return committed.view().ranked(answer, leaderboard, cause.member());
    }

    @Override
    public List<Notice> notices(Leaderboards committed, Moment moment) {
        Optional<Points> left =
                Optional.of(cause.then()).filter(has -> !has.isNothing()).map(Held::points);
        return List.of(LeaderboardDocuments.notice(cause.player(), committed.season(cause.season()), left));
    }

    /** This event as an entry in the list of revocations. */
    public Document document(Leaderboards state, Moment moment) {
        int season = state.season(cause.season()).ordinal();
        return out -> {
            LeaderboardDocuments.held(out, cause.player().user(), cause.then());
            out.number("lost_score", lost.first());
            out.number("season", season);
            out.text("from", moment.position(cause.from()));
            out.text("reason", cause.reason());
            out.text("position", moment.position());
            out.text("revoked_at", Timestamps.format(moment.timeNanos()));
        };
    }
}

package io.windlass.features.leaderboard.revocation;

import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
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

        return List.of(LeaderboardDocuments.notice(
                cause.player(), committed.freed.ordinal(cause.season(), moment), restored()));
    }

    /** This event as an entry in the list of revocations. */
    public Document document(Leaderboards state, Moment moment) {
        return new Revocation(
                cause.player().user(),
                restored().map(Points::first),
                restored().map(Points::second),
                lost.first(),
                state.freed.ordinal(cause.season(), moment),
                state.forks.ancestry(moment.partition()).partitionAt(cause.from()) + ":" + cause.from(),
                cause.reason(),
                moment.position(),
                moment.timeNanos());
    }

    private Optional<Points> restored() {
        return Optional.of(cause.then()).filter(held -> !held.isNothing()).map(Held::points);
    }

    /** An entry in the list of revocations. */
    public record Revocation(
            @Property(example = "u1") String user,
            @Property(example = "990", min = Long.MIN_VALUE) Optional<Long> score,
            @Property(example = "0", min = Long.MIN_VALUE) Optional<Long> subscore,
            @Property(example = "990", min = Long.MIN_VALUE) long lostScore,
            @Property(example = "1", min = 1) long season,

            @Property(example = "1:18", pattern = "^[0-9]+:[0-9]+$")
            String from,

            @Property(example = "aimbot", max = 500) String reason,

            @Property(example = "1:18", pattern = "^[0-9]+:[0-9]+$")
            String position,

            @Property(example = BoardAnswers.TIME) long revokedAtNanos)
            implements RecordDocument {}
}

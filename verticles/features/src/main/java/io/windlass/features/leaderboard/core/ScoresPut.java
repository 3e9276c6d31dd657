package io.windlass.features.leaderboard.core;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.Optional;

/**
 * A {@link PutScores} command changed scores.
 *
 * @param result the number to reply with
 * @param season the number of the season
 * @param cause the command
 * @param changes one per member whose score changed
 */
@Message(value = 0x0283, format = 1)
record ScoresPut(long result, @Width(4) long season, PutScores cause, List<ScoreChange> changes)
        implements ScoreEvent, RecordEvent<Leaderboards> {
    @Override
    public void evolve(Leaderboards state, Moment moment) {
        state.put(this, moment);
    }

    @Override
    public Answer answer(Leaderboards state, Moment moment) {
        return ScoreChanges.answer(cause, result);
    }

    /** The player that a change is about. */
    Player player(ScoreChange change) {
        return cause.entries().get(change.entry()).player();
    }

    @Override
    public Held before(Player player) {
        return changes.stream()
                .filter(change -> player(change).equals(player))
                .findFirst()
                .orElseThrow()
                .before();
    }

    @Override
    public List<Notice> notices(Leaderboards committed, Moment moment) {
        return changes.stream()
                .map(change -> LeaderboardDocuments.notice(
                        player(change), committed.season(season), Optional.of(change.after())))
                .toList();
    }
}

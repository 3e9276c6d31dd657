package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/**
 * A leaderboard was opened and takes the next free number.
 *
 * @param cause the command, which is also the event's entire encoding
 */
@Message(value = 0x0281, format = 1)
record LeaderboardOpened(OpenLeaderboard cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
    @Override
    public void evolve(Leaderboards state, Moment moment) {
        state.lifecycle().open(cause, moment);
    }

    @Override
    public Answer answer(Leaderboards state, Moment moment) {
        return Answer.created(BoardAnswers.Settings.of(
                state, state.find(BoardKeys.name(cause.tenant(), cause.id())).orElseThrow()));
    }
}

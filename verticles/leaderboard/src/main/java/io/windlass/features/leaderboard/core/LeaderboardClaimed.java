package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;

/** A {@link LeaderboardOpened} that also protects the leaderboard against a {@link BoardRemoval}. */
@Message(value = 0x02E8, format = 4)
record LeaderboardClaimed(OpenLeaderboard cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
    @Override
    public void evolve(Leaderboards state, Moment moment) {
        asShown().evolve(state, moment);
        state.lifecycle().claim(BoardKeys.name(cause.tenant(), cause.id()));
    }

    @Override
    public Answer answer(Leaderboards state, Moment moment) {
        return asShown().answer(state, moment);
    }

    @Override
    public Event<Leaderboards> asShown() {
        return new LeaderboardOpened(cause);
    }

    @Override
    public int shownType() {
        return asShown().type();
    }
}

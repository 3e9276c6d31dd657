package io.windlass.features.leaderboard.core;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/**
 * A season has ended, and the next one of its leaderboard has begun, at the time of the frame.
 *
 * @param cause the command, which is also the event's entire encoding
 */
@Message(value = 0x0285, format = 1)
record SeasonClosed(CloseSeason cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
    @Override
    public void evolve(Leaderboards state, Moment moment) {
        state.closeSeason(cause.leaderboard(), moment);
    }

    @Override
    public Answer answer(Leaderboards state, Moment moment) {
        return Answer.done(out -> {});
    }
}

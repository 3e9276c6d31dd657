package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/**
 * A season has ended, and the next one of its leaderboard has begun, at the time of the frame.
 * Format 3 logs {@link BoardEvent.SeasonEnded} in its place.
 *
 * @param cause the command, which is also the event's entire encoding
 */
@Message(value = 0x0285, format = 1)
record SeasonClosed(CloseSeason cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
    @Override
    public void evolve(Leaderboards state, Moment moment) {
        Leaderboard row = state.leaderboard(cause.leaderboard());
        state.lifecycle().closeSeason(row, Cron.end(state.resetOf(row), Cron.UTC, moment.timeNanos()), moment);
    }
}

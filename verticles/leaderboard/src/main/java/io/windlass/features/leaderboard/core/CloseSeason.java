package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Ends an expired season and starts the next one. Only the node sends this command, possibly more
 * than once.
 *
 * @param leaderboard the number of the leaderboard
 * @param season the number of the season
 */
@Message(value = 0x0206, format = 1)
record CloseSeason(@Width(4) long leaderboard, @Width(4) long season) implements LeaderboardCommand {
    @Override
    public Growth growth(Leaderboards state) {
        return Growth.NONE;
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        if (state.numbered(leaderboard).isEmpty()) {
            return Outcome.answered(Answer.done());
        }
        Leaderboard row = state.leaderboard(leaderboard);
        boolean isDue = row.season() == season
                && row.endsAtNanos() != Leaderboard.NEVER
                && row.endsAtNanos() <= moment.timeNanos()
                && state.hasRoomForSeason(row.isRanged());
        return isDue
                ? Outcome.preferring(
                        new BoardEvent.SeasonEnded(
                                leaderboard, season, state.lifecycle().nextEnd(row, moment), Optional.empty()),
                        new SeasonClosed(this))
                : Outcome.answered(Answer.done());
    }
}

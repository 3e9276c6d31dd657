package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands and events of {@link Ranges}. */
public sealed interface RangeCommand extends LeaderboardCommand {
    /**
     * Opens a leaderboard with ranges.
     *
     * @param openedAtNanos the time of the lowest partition's opening, so that all have the same first reset
     */
    @Message(value = 0x0232, format = 4)
    record OpenRanges(BoardCommand.CreateLeaderboard creation, Ranges.Division division, Optional<Long> openedAtNanos)
            implements RangeCommand, AddsRows {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return decide(state, moment, BoardOptions.NONE);
        }

        Outcome<Leaderboards> decide(Leaderboards state, Moment moment, BoardOptions options) {
            return creation.opening()
                    .decide(
                            state,
                            creation.isAscending(),
                            creation.zone(),
                            division.bounds(),
                            options,
                            numbered -> new RangesOpened(
                                    numbered.spread(),
                                    Cron.end(
                                            numbered.reset(),
                                            creation.zone(),
                                            openedAtNanos.orElse(moment.timeNanos())),
                                    this));
        }
    }

    @Message(value = 0x02B2, format = 4)
    record RangesOpened(long opening, long endsAtNanos, OpenRanges cause)
            implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Leaderboard row = state.lifecycle()
                    .open(
                            cause.creation.opening().numbered(opening),
                            cause.creation.flags() | Leaderboard.RANGED,
                            endsAtNanos,
                            moment);
            state.lifecycle().setZone(row, cause.creation.zone());
            state.ranges.boards.put(new Ranges.RangedBoard(row.number(), opening, moment.partition(), cause.division));
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return new LeaderboardOpened(cause.creation.opening()).answer(state, moment);
        }
    }

    /**
     * Sets the copy of a score, or removes it if {@code held} is nothing.
     *
     * @param season the ordinal of the season
     * @param joined the change in the number of members
     */
    @Message(value = 0x0236, format = 4)
    record CopyScore(Arrival arrival, long opening, int season, String user, Held held, Profile profile, int joined)
            implements RangeCommand, ChannelCommand<Leaderboards> {
        @Override
        public Outcome<Leaderboards> decideNext(Leaderboards state, Moment moment) {
            return state.lifecycle().awaits(opening, season)
                    ? ChannelCommand.early("the season")
                    : Outcome.logged(new ScoreCopied(this));
        }
    }

    @Message(value = 0x02B6, format = 4)
    record ScoreCopied(CopyScore cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.channels().receive(cause.arrival);
            state.lifecycle()
                    .spread(cause.opening)
                    .flatMap(row -> state.inSeason(row, cause.season))
                    .filter(row -> !state.past.isArchived(row.season()))
                    .ifPresent(row -> state.ranges.store(row, cause));
        }
    }
}

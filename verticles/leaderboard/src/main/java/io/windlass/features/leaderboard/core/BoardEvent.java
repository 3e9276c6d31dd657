package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.archive.FreedRows;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.DescribedEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The events that change a leaderboard as a whole. Each {@code leaderboard} is its number. */
sealed interface BoardEvent extends LeaderboardEvent, DescribedEvent<Leaderboards> {
    /** A leaderboard was opened, and its first season ends at {@code endsAtNanos}. */
    @Message(value = 0x0288, format = 3)
    record LeaderboardCreated(long endsAtNanos, BoardCommand.CreateLeaderboard cause)
            implements BoardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Lifecycle lifecycle = state.lifecycle();
            Leaderboard row = lifecycle.open(cause.opening(), cause.flags(), endsAtNanos, moment);
            lifecycle.setZone(row, cause.zone());
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return new LeaderboardOpened(cause.opening()).answer(state, moment);
        }
    }

    /** Settings were changed, and the current season ends at {@code endsAtNanos}. */
    @Message(value = 0x0289, format = 3)
    record LeaderboardChanged(long leaderboard, long endsAtNanos, BoardCommand.ChangeLeaderboard cause)
            implements BoardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Leaderboard row = state.leaderboard(leaderboard);
            Leaderboard.Rules old = row.rules();
            Leaderboard.Rules rules = new Leaderboard.Rules(
                    cause.operator().orElse(old.operator()), cause.tie().orElse(old.tie()), old.by());
            Lifecycle lifecycle = state.lifecycle();
            lifecycle.put(
                    row.with(rules).without(Leaderboard.REDIS_ONLY),
                    cause.reset().orElse(state.resetOf(row)),
                    endsAtNanos);
            cause.zone().ifPresent(zone -> lifecycle.setZone(row, zone));
            lifecycle.count(row, false, 0);
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return Answer.done(BoardAnswers.Settings.of(state, state.leaderboard(leaderboard)));
        }
    }

    /** A leaderboard was deleted. */
    @Message(value = 0x028A, format = 3)
    record LeaderboardDeleted(long leaderboard, BoardCommand.DeleteLeaderboard cause)
            implements BoardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Leaderboard row = state.leaderboard(leaderboard);
            state.lifecycle().delete(row);
            state.lifecycle().count(row, true, 0);
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return cause.answer();
        }

        @Override
        public List<Notice> notices(Leaderboards committed, Moment moment) {
            FreedRows.BoardName board = committed.freed.board(leaderboard, moment);
            return IntStream.iterate(board.seasons(), season -> season > 0, season -> season - 1)
                    .mapToObj(season -> LeaderboardDocuments.deleted(cause, board, season))
                    .toList();
        }
    }

    /**
     * A season has ended, and its winners are to be announced.
     *
     * @param season its number; 0 if this partition had ended it before the request came
     * @param endsAtNanos the end of the next season
     * @param request empty if the schedule ended it
     */
    @Message(value = 0x028B, format = 3)
    record SeasonEnded(long leaderboard, long season, long endsAtNanos, Optional<BoardCommand.EndSeason> request)
            implements BoardEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Leaderboard row = state.leaderboard(leaderboard);
            if (season != 0) {
                state.lifecycle().closeSeason(row, endsAtNanos, moment);
                state.past.begin(row, moment);
            }
            request.ifPresent(asked -> state.lifecycle().count(row, false, asked.season()));
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return request.map(asked -> asked.answer(state, state.leaderboard(leaderboard)))
                    .orElse(Answer.done());
        }

        @Override
        public Command<Leaderboards> cause(Leaderboards state) {
            return request.isPresent() ? request.get() : new CloseSeason(leaderboard, season);
        }
    }

    /** The seasons that have ended keep their tie rule. A {@link LeaderboardChanged} follows. */
    @Message(value = 0x02BA, format = 4)
    record SeasonTiesKept(long leaderboard, BoardCommand.ChangeLeaderboard cause)
            implements BoardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.lifecycle().keepTies(state.leaderboard(leaderboard));
        }
    }

    /** A past season was deleted. Its number is 0 if this partition has not had it. */
    @Message(value = 0x02D2, format = 5)
    record SeasonDeleted(long leaderboard, long season, BoardCommand.DeleteSeason cause)
            implements BoardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            Leaderboard row = state.leaderboard(leaderboard);
            if (season != 0) {
                state.past.delete(row, season, moment);
            }
            state.lifecycle().count(row, true, cause.season());
        }

        @Override
        public Answer answer(Leaderboards state, Moment moment) {
            return cause.answer();
        }

        @Override
        public List<Notice> notices(Leaderboards committed, Moment moment) {
            return season == 0
                    ? List.of()
                    : List.of(LeaderboardDocuments.deleted(
                            cause, committed.freed.board(leaderboard, moment), (int) cause.season()));
        }
    }

    /** Changes of freed leaderboards were skipped, and those that this partition still had were deleted. */
    @Message(value = 0x02D8, format = 5)
    record ChangesSkipped(List<Long> deleted, BoardCommand.SkipChanges cause)
            implements BoardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            deleted.forEach(number -> state.lifecycle().delete(state.leaderboard(number)));
            state.lifecycle().spread.skipTo(cause.last());
        }

        @Override
        public List<Notice> notices(Leaderboards committed, Moment moment) {
            List<Notice> notices = new ArrayList<>();
            for (long number : deleted) {
                FreedRows.BoardName board = committed.freed.board(number, moment);
                var deletion = new BoardCommand.DeleteLeaderboard(board.tenant(), board.id(), cause.last());
                notices.addAll(new LeaderboardDeleted(number, deletion).notices(committed, moment));
            }
            return notices;
        }
    }
}

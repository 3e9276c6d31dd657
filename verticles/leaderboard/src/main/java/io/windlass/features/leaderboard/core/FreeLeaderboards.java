package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.FreedRows;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Frees the rows of deleted leaderboards that {@link Remains} has left. Sent by the node, perhaps more
 * than once. A partition that has missed changes of a freed leaderboard gets {@link BoardCommand.SkipChanges}.
 */
@Message(value = 0x0250, format = 5)
record FreeLeaderboards(List<Long> numbers) implements LeaderboardCommand, FreesSpace {
    private static final int PER_COMMAND = 200;
    private static final int PER_POLL = 2_000;
    private static final int SEASONS_PER_EVENT = 1_000;

    /** Reads committed rows only. */
    static List<Command<Leaderboards>> due(Leaderboards state) {
        List<Long> ready = new ArrayList<>();
        Iterator<Long> deleted = state.index.deleted().iterator();
        for (int met = 0; met < PER_POLL && deleted.hasNext(); met++) {
            Leaderboard row = state.leaderboard(deleted.next());
            if (!state.remains().isClearing(row) && !state.winners().isAnnouncing(row)) {
                ready.add(row.number());
            }
        }
        List<Command<Leaderboards>> due = new ArrayList<>();
        for (int i = 0; i < ready.size(); i += PER_COMMAND) {
            due.add(new FreeLeaderboards(List.copyOf(ready.subList(i, Math.min(ready.size(), i + PER_COMMAND)))));
        }
        return due;
    }

    private static boolean isDue(Leaderboards state, Leaderboard row) {
        return row.isDeleted() && !state.remains().isClearing(row);
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        List<FreedBoard> boards = RowNotFetchedException.readEach(
                numbers.stream()
                        .distinct()
                        .flatMap(number -> state.numbered(number).stream())
                        .filter(row -> isDue(state, row))
                        .toList(),
                row -> new FreedBoard(
                        row.number(), state.freed.timesFreed(BoardKeys.name(row.tenant(), state.idOf(row)))));
        return boards.isEmpty() ? Outcome.answered(Answer.done()) : Outcome.logged(new LeaderboardsFreed(boards, this));
    }

    /** See {@link FreedRows#timesFreed}. */
    record FreedBoard(long number, long timesFreed) {}

    /** Past seasons of deleted leaderboards were deleted, and the leaderboards that have none left were freed. */
    @Message(value = 0x02D0, format = 5)
    record LeaderboardsFreed(List<FreedBoard> boards, FreeLeaderboards cause)
            implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            int room = SEASONS_PER_EVENT;
            Set<Long> spread = new HashSet<>();
            for (FreedBoard board : boards) {
                Leaderboard row = state.leaderboard(board.number);
                for (Season season : state.seasons(row, room + 1)) {
                    if (season.number() != row.season()) {
                        state.past.delete(row, season.number(), moment);
                        room--;
                    }
                }
                if (state.seasons(row, 2).size() == 1) {
                    Id128 name = BoardKeys.name(row.tenant(), state.idOf(row));
                    if (state.lifecycle().releaseName(name, row.number())) {
                        state.freed.freeName(name, board.timesFreed, row, moment.sequence());
                    }
                    if (row.rules().isSpread()) {
                        spread.add(row.number());
                        state.ranges.free(row);
                    }
                    state.freed.freeBoard(row, moment.sequence());
                }
            }
            state.lifecycle().spread.free(spread);
        }
    }
}

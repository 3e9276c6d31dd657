package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.ArchivedSeason;
import io.windlass.features.leaderboard.archive.ArchivedSeason.Stage;
import io.windlass.features.leaderboard.archive.SeasonArchive;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.score.OutsideScan;
import io.windlass.features.leaderboard.season.Grace;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Finds the next bounded steps by which past seasons leave memory. Reads committed rows only. */
record SeasonSteps(Leaderboards state, SeasonArchive archive, SortedRecords<Grace> graces, OutsideScan scan) {
    /** A season is read most just after its end. */
    private static final long DELAY_NANOS = 60_000_000_000L;

    private static final int PER_COMMAND = 1_000;
    private static final int PER_POLL = 16_000;
    private static final int SEASONS_PER_POLL = 500;

    List<Command<Leaderboards>> due(Deadlines deadlines) {
        List<Command<Leaderboards>> due = beginnings(deadlines, tenant -> false);
        graces.due(deadlines, SEASONS_PER_POLL).forEach(one -> due.add(new WinnersCommand.EndGrace(one.season())));
        int room = PER_POLL;
        for (ArchivedSeason season : archive.unfinished(SEASONS_PER_POLL)) {
            if (room <= 0) {
                break;
            }
            Optional<Leaderboard> board = state.past.boardOf(season);
            if (season.stage() == Stage.DELETED) {
                room -= free(season, room, due);
            } else if (board.isPresent()) {
                room -= season.stage() == Stage.DIVIDING
                        ? divide(season, room, due)
                        : move(season, board.get(), room, due);
            }
        }
        if (room <= 0) {
            deadlines.again();
        }
        return due;
    }

    /** The oldest seasons come first, so the search ends at the newest one that is archived. */
    List<Command<Leaderboards>> beginnings(Deadlines deadlines, IntPredicate isShort) {
        List<Command<Leaderboards>> due = new ArrayList<>();
        Iterator<Long> boards = state.index.withPast().iterator();
        for (int met = 0; met < PER_POLL && due.size() < SEASONS_PER_POLL && boards.hasNext(); met++) {
            Leaderboard board = state.leaderboard(boards.next());
            Deque<Long> waiting = new ArrayDeque<>();
            for (long season = before(board, board.season());
                    season != 0 && !state.past.isArchived(season);
                    season = before(board, season)) {
                waiting.addFirst(season);
            }
            List<Long> ripe = waiting.stream()
                    .limit(SEASONS_PER_POLL)
                    .takeWhile(season -> !state.past.isInGrace(season) && !state.staged.unpublished.contains(season))
                    .takeWhile(season -> deadlines
                            .delayedBy(isShort.test(board.tenant()) ? 0 : DELAY_NANOS)
                            .isDue(state.season(season).endedAtNanos()))
                    .toList();
            if (waiting.isEmpty()) {
                boards.remove();
                deadlines.again();
            } else if (!ripe.isEmpty() && !state.winners().needs(board)) {
                due.add(new SeasonCommand.ArchiveSeasons(board.number(), ripe));
            }
        }
        return due;
    }

    private long before(Leaderboard board, long season) {
        return state.season(board.isRanged() ? season - 1 : season).before();
    }

    /** This and the next two add the commands for up to {@code limit} rows, and return the room that they have used. */
    private int move(ArchivedSeason season, Leaderboard board, int limit, List<Command<Leaderboards>> due) {
        LeaderboardView view = state.view();
        if (board.isRanged() && view.size(board.twin()) > 0) {
            return clear(season, view.members(board.twin().season(), 0, limit), due);
        }
        boolean isOutside = board.rules().isOutside();
        int gaps = archive.gaps.count(season.season());
        List<Id128> members = new ArrayList<>();
        Consumer<Id128> unlessRestored = member -> {
            if (gaps == 0 || !archive.gapRows.contains(member)) {
                members.add(member);
            }
        };
        if (isOutside) {
            scan.step(season.season(), limit, unlessRestored);
        } else {
            int from = season.length() == 0
                    ? 0
                    : view.placeAfter(board, season.last().key());
            for (; members.isEmpty() && from < view.size(board); from += limit) {
                view.members(season.season(), from, limit).forEach(unlessRestored);
            }
        }
        for (int i = 0; i < members.size(); i += PER_COMMAND) {
            due.add(new SeasonCommand.ArchiveScores(season.season(), season.length() + i, part(members, i)));
        }
        if (members.isEmpty() && (!isOutside || view.size(board) <= gaps)) {
            due.add(new SeasonCommand.ArchiveScores(season.season(), season.length(), List.of()));
        }
        // The scan serves one season at a time.
        return isOutside ? limit : members.size();
    }

    private static int divide(ArchivedSeason season, int limit, List<Command<Leaderboards>> due) {
        int count = Math.min(limit, season.length() - season.divided());
        for (int i = 0; i < count; i += SeasonCommand.DivideScores.COUNT) {
            due.add(new SeasonCommand.DivideScores(season.season(), season.divided() + i));
        }
        return count;
    }

    private int free(ArchivedSeason season, int limit, List<Command<Leaderboards>> due) {
        Optional<Leaderboard> board = state.numbered(season.leaderboard());
        if (board.filter(state.winners()::needs).isPresent()) {
            return 0;
        }
        List<Id128> members = state.view().members(season.season(), 0, limit);
        if (members.isEmpty() && state.view().ranking(season.season()).size() > 0) {
            scan.step(season.season(), limit, members::add);
            clear(season, members, due);
            return limit;
        }
        archive.gaps.first(season.season(), limit - members.size()).forEach(gap -> members.add(gap.member()));
        if (members.isEmpty() && board.filter(state.winners()::isAnnouncing).isEmpty()) {
            due.add(new SeasonCommand.ClearSeason(season.season(), List.of()));
        }
        return clear(season, members, due);
    }

    private static int clear(ArchivedSeason season, List<Id128> members, List<Command<Leaderboards>> due) {
        for (int i = 0; i < members.size(); i += PER_COMMAND) {
            due.add(new SeasonCommand.ClearSeason(season.season(), part(members, i)));
        }
        return members.size();
    }

    private static List<Id128> part(List<Id128> members, int from) {
        return List.copyOf(members.subList(from, Math.min(members.size(), from + PER_COMMAND)));
    }
}

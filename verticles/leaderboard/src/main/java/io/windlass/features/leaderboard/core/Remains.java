package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.score.OutsideScan;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.season.ClosedSeason;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Frees the rows of deleted leaderboards in bounded steps: season by season, then the names. */
public final class Remains {
    private static final int PER_COMMAND = 1_000;
    private static final int PER_POLL = 16_000;
    private static final int LEADERBOARDS_PER_POLL = 1_000;

    private final Leaderboards state;
    private final Records<Long, Rest> rests;
    private final SortedRecords<Rest> oldestFirst;
    private final Rows<ClosedSeason> closedSeasons;
    private final OutsideScan scan;

    /**
     * A deleted leaderboard that still has rows.
     *
     * @param season the number of its newest season that may have scores; 0 if only names are left
     */
    record Rest(long leaderboard, long season) {
        static final RecordTable<Long, Rest> ROWS = RecordTable.of("leaderboard-remains", Long.class, Rest.class);
    }

    /**
     * Frees rows of a deleted leaderboard. Sent by the node, perhaps more than once.
     *
     * @param members the keys of scores, or those of players if only names are left
     * @param next the season to go on with; -1 when all is freed
     */
    @Message(value = 0x0212, format = 3)
    record ClearRemains(Rest rest, List<Id128> members, long next) implements LeaderboardCommand, FreesSpace {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            Remains remains = state.remains();
            boolean isDue = remains.rests.find(rest.leaderboard).equals(Optional.of(rest))
                    && (members.isEmpty() || members.stream().anyMatch(one -> remains.has(rest, one)));
            return isDue ? Outcome.logged(new RemainsCleared(this)) : Outcome.answered(Answer.done());
        }
    }

    /** Rows of a deleted leaderboard were freed. */
    @Message(value = 0x028E, format = 3)
    record RemainsCleared(ClearRemains cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.remains().clear(cause);
        }
    }

    Remains(Leaderboards state, TableSource source) {
        this.state = state;
        this.rests = Rest.ROWS.in(source);
        this.oldestFirst = rests.sortedBy(Rest::leaderboard);
        this.closedSeasons = source.rows(ClosedSeason.ROWS);
        this.scan = new OutsideScan(source.rows(Score.ROWS));
    }

    boolean isClearing(Leaderboard deleted) {
        return rests.contains(deleted.number());
    }

    void add(Leaderboard deleted) {
        rests.put(new Rest(deleted.number(), deleted.season()));
    }

    /** The commands of the next step. Reads committed rows only. */
    public List<Command<Leaderboards>> due(Deadlines deadlines) {
        List<Command<Leaderboards>> due = new ArrayList<>();
        int room = PER_POLL;
        boolean hasScanned = false;
        for (Rest rest : oldestFirst.between(0, Long.MAX_VALUE, LEADERBOARDS_PER_POLL)) {
            Leaderboard row = state.leaderboard(rest.leaderboard).in(rest.season, Leaderboard.NEVER);
            boolean isOutside = row.rules().isOutside();
            if (room <= 0 || (isOutside && hasScanned) || state.winners().needs(row)) {
                continue;
            }
            deadlines.again();
            hasScanned |= isOutside;
            List<Id128> members = members(row, room);
            if (!isOutside
                    && !members.isEmpty()
                    && members.size() <= PER_COMMAND
                    && members.size() == state.view().size(row)) {
                due.add(new ClearRemains(
                        rest, members, next(row.in(state.season(rest.season).before(), Leaderboard.NEVER))));
                room -= members.size();
                continue;
            }
            for (int i = 0; i < members.size(); i += PER_COMMAND) {
                List<Id128> part = members.subList(i, Math.min(members.size(), i + PER_COMMAND));
                due.add(new ClearRemains(rest, List.copyOf(part), rest.season));
            }
            if (members.isEmpty() && state.view().size(row) == 0) {
                due.add(new ClearRemains(rest, List.of(), next(row)));
            }
            room -= members.size();
        }
        return due;
    }

    private List<Id128> members(Leaderboard row, int limit) {
        if (row.season() == 0) {
            return state.profiles().named(row.number(), limit);
        }
        List<Id128> members = new ArrayList<>(state.view().members(row.season(), 0, limit));
        if (members.isEmpty() && state.view().size(row) > 0) {
            scan.step(row.season(), limit, members::add);
        }
        return members;
    }

    /** Skips the empty season of {@code row}, and a bounded number of empty ones before it. */
    private long next(Leaderboard row) {
        long season = row.season();
        for (int i = 0; i < PER_COMMAND && season != 0; i++) {
            if (state.view().ranking(season).size() > 0) {
                break;
            }
            season = state.season(season).before();
        }
        return season == 0 && state.profiles().named(row.number(), 1).isEmpty() ? -1 : season;
    }

    private boolean has(Rest rest, Id128 member) {
        return rest.season == 0
                ? state.profiles().hasName(new Profiles.Holder(rest.leaderboard, member))
                : state.row(member).isPresent();
    }

    private void clear(ClearRemains step) {
        Rest rest = step.rest;
        for (Id128 member : step.members) {
            if (rest.season == 0) {
                state.profiles().removeName(new Profiles.Holder(rest.leaderboard, member));
            } else {
                state.row(member).ifPresent(state::purge);
            }
        }
        for (long season = rest.season;
                season != 0 && season != step.next;
                season = state.season(season).before()) {
            if (closedSeasons.contains(Key.of(season))) {
                closedSeasons.remove(Key.of(season));
            }
        }
        if (step.next < 0) {
            rests.remove(rest.leaderboard);
        } else {
            rests.put(new Rest(rest.leaderboard, step.next));
        }
    }
}

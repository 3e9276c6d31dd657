package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.archive.SpreadLog;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Spread;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/** The commands that change an existing leaderboard as a whole. */
public sealed interface BoardCommand extends LeaderboardCommand {
    /**
     * Partitions close the seasons of a spread leaderboard each by its own clock. A change that
     * reached some before a reset and others after it would leave them in different seasons.
     */
    long RESET_MARGIN_NANOS = 5_000_000_000L;

    int tenant();

    String id();

    /** See {@link OpenLeaderboard#spread}. */
    long spread();

    /** Decides for a leaderboard that exists, and that is spread if the sender thought so. */
    Outcome<Leaderboards> decide(Leaderboards state, Leaderboard row, Moment moment);

    @Override
    default Optional<Holder> holder(Leaderboards state) {
        return Optional.of(BoardHolders.LEADERBOARD.of(tenant(), id()));
    }

    /** The outcome if there is no leaderboard. */
    default Outcome<Leaderboards> missing() {
        return Outcome.refused(LeaderboardRejection.LEADERBOARD_NOT_FOUND);
    }

    @Override
    default Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        Optional<Outcome<Leaderboards>> outOfTurn = state.lifecycle().outOfTurn(spread());
        if (outOfTurn.isPresent()) {
            return outOfTurn.get();
        }
        Optional<Leaderboard> found = state.find(BoardKeys.name(tenant(), id()));
        if (found.isEmpty()) {
            return missing();
        }
        return found.get().rules().isSpread() == (spread() != 0)
                ? decide(state, found.get(), moment)
                : Outcome.answered(SharedTable.STALE);
    }

    /** Logs a change of the schedule, unless a spread leaderboard is about to reset. */
    private static Outcome<Leaderboards> rescheduled(
            BoardCommand command, Leaderboard row, long endNanos, Moment moment, BoardEvent event) {
        boolean isNear = LongStream.of(row.endsAtNanos(), endNanos)
                .anyMatch(end -> end != Leaderboard.NEVER && end - moment.timeNanos() < RESET_MARGIN_NANOS);
        return command.spread() == OpenLeaderboard.NEXT && isNear
                ? Outcome.answered(new Unavailable(
                        Unavailable.Reason.STARTING, "the leaderboard is about to reset: retry in five seconds"))
                : Outcome.logged(event);
    }

    /**
     * Opens a leaderboard with the settings that {@link OpenLeaderboard} lacks.
     *
     * @param isAscending whether the lowest score wins
     * @param zone the time zone of the resets
     */
    @Message(value = 0x020A, format = 3)
    record CreateLeaderboard(OpenLeaderboard opening, boolean isAscending, String zone)
            implements LeaderboardCommand, AddsRows {
        int flags() {
            return isAscending ? Leaderboard.ASCENDING : 0;
        }

        /** This command, or one that every release knows if that says the same. */
        public Command<Leaderboards> inOldestFormat() {
            return isAscending || !zone.equals(Cron.UTC) ? this : opening;
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            return decide(state, moment, BoardOptions.NONE);
        }

        Outcome<Leaderboards> decide(Leaderboards state, Moment moment, BoardOptions options) {
            return opening.decide(
                    state,
                    isAscending,
                    zone,
                    List.of(),
                    options,
                    numbered -> new BoardEvent.LeaderboardCreated(
                            Cron.end(opening.reset(), zone, moment.timeNanos()),
                            new CreateLeaderboard(numbered, isAscending, zone)));
        }
    }

    /**
     * Changes the settings that are present. Scores stay, and the current season goes on.
     *
     * @param reset a cron expression, or an empty text for never
     */
    @Message(value = 0x020B, format = 3)
    record ChangeLeaderboard(
            int tenant,
            String id,
            long spread,
            Optional<Operator> operator,
            Optional<Tie> tie,
            Optional<String> reset,
            Optional<String> zone)
            implements BoardCommand, Edit<Leaderboards> {
        @Override
        public Optional<Document> edited(Leaderboards state) {
            return state.find(BoardKeys.name(tenant, id)).map(row -> BoardAnswers.Settings.of(state, row));
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Leaderboard row, Moment moment) {
            if (!row.rules().isRankedHere() && tie.orElse(Tie.SHARED) != Tie.SHARED) {
                return Outcome.answered(LeaderboardFields.TIE_NOT_SHARED);
            }
            Outcome<Leaderboards> changed = change(state, row, moment);
            return tie.filter(other -> other != row.rules().tie()).isPresent()
                            && changed instanceof Outcome.Logged<Leaderboards> logged
                    ? logged.preferablyWith(new BoardEvent.SeasonTiesKept(row.number(), this))
                    : changed;
        }

        private Outcome<Leaderboards> change(Leaderboards state, Leaderboard row, Moment moment) {
            String oldReset = state.resetOf(row);
            String oldZone = state.lifecycle().zoneOf(row);
            if (reset.orElse(oldReset).equals(oldReset) && zone.orElse(oldZone).equals(oldZone)) {
                return Outcome.logged(new BoardEvent.LeaderboardChanged(row.number(), row.endsAtNanos(), this));
            }
            long end = Cron.end(reset.orElse(oldReset), zone.orElse(oldZone), moment.timeNanos());
            return rescheduled(this, row, end, moment, new BoardEvent.LeaderboardChanged(row.number(), end, this));
        }
    }

    /** Deletes a leaderboard with all its seasons. */
    @Message(value = 0x020C, format = 3)
    record DeleteLeaderboard(int tenant, String id, long spread) implements BoardCommand, FreesSpace {
        /** A retry must succeed while other partitions have it: only a success is passed on. */
        @Override
        public Outcome<Leaderboards> missing() {
            return spread == 0 ? BoardCommand.super.missing() : Outcome.answered(answer());
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Leaderboard row, Moment moment) {
            return Outcome.logged(new BoardEvent.LeaderboardDeleted(row.number(), this));
        }

        Answer answer() {
            return Answer.done(out -> out.text("id", id));
        }
    }

    /**
     * Ends a season now. It names the season, so that a retry does not end the next one too.
     *
     * @param season the ordinal of the season
     */
    @Message(value = 0x020D, format = 3)
    record EndSeason(int tenant, String id, long spread, long season) implements BoardCommand {
        /** The scores of a season leave memory after its end. */
        @Override
        public Growth growth(Leaderboards state) {
            return BoardHolders.items(state, holder(state).orElseThrow()) > 0 ? Growth.NONE : Growth.CHANGE;
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Leaderboard row, Moment moment) {
            int current = state.season(row.season()).ordinal();
            boolean isCopy = spread > 0;
            if (!isCopy && season != current) {
                return state.inSeason(row, season).isEmpty()
                        ? Outcome.refused(LeaderboardRejection.SEASON_NOT_FOUND)
                        : Outcome.answered(answer(state, row));
            }
            if (!isCopy && !state.hasRoomForSeason(row.isRanged())) {
                return Outcome.refused(LeaderboardRejection.LEADERBOARDS_EXHAUSTED);
            }
            long ended = season >= current && state.hasRoomForSeason(row.isRanged()) ? row.season() : 0;
            long end = state.lifecycle().nextEnd(row, moment);
            return rescheduled(
                    this, row, end, moment, new BoardEvent.SeasonEnded(row.number(), ended, end, Optional.of(this)));
        }

        Answer answer(Leaderboards state, Leaderboard row) {
            Season ended = state.season(state.inSeason(row, season).orElse(row).season());
            return Answer.done(BoardAnswers.Ended.of(id, ended));
        }
    }

    /** Deletes a season that has ended, by its ordinal. */
    @Message(value = 0x0252, format = 5)
    record DeleteSeason(int tenant, String id, long spread, long season) implements BoardCommand, FreesSpace {
        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Leaderboard row, Moment moment) {
            int current = state.season(row.season()).ordinal();
            Optional<Long> past =
                    state.inSeason(row, season).filter(any -> season < current).map(Leaderboard::season);
            boolean isCopy = spread > 0;
            if (isCopy
                    && season >= current
                    && row.endsAtNanos() != Leaderboard.NEVER
                    && row.endsAtNanos() - moment.timeNanos() < RESET_MARGIN_NANOS) {
                return Outcome.answered(new Unavailable(Unavailable.Reason.STARTING, "the season is about to end"));
            }
            if (isCopy || past.isPresent()) {
                return Outcome.logged(new BoardEvent.SeasonDeleted(row.number(), past.orElse(0L), this));
            }
            if (season == current) {
                return Outcome.refused(LeaderboardRejection.SEASON_RUNNING);
            }
            // A retry must succeed while other partitions have it: only a success is passed on.
            return spread != 0 && season < current
                    ? Outcome.answered(answer())
                    : Outcome.refused(LeaderboardRejection.SEASON_NOT_FOUND);
        }

        Answer answer() {
            return Answer.done(new BoardAnswers.DeletedSeason(id, season));
        }
    }

    /**
     * Stands for the changes {@code first} to {@code last}, whose leaderboards the lowest partition has freed.
     *
     * @param kept the earlier openings that it still has. The leaderboards of all others are deleted.
     * @param newest its newest number, which is not below those of these deletions
     */
    @Message(value = 0x0258, format = 5)
    record SkipChanges(long first, long last, List<Long> kept, long newest) implements LeaderboardCommand, FreesSpace {
        static SkipChanges of(SpreadLog lowest, long first, long last) {
            List<Long> kept = lowest.openings()
                    .map(Spread::number)
                    .takeWhile(number -> number < first)
                    .toList();
            return new SkipChanges(first, last, kept, lowest.count());
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            Lifecycle lifecycle = state.lifecycle();
            // An earlier alignment may have brought some of the changes.
            long nearest = Math.max(first, Math.min(last, lifecycle.spreadCount() + 1));
            return lifecycle
                    .outOfTurn(nearest)
                    .orElseGet(() -> Outcome.logged(new BoardEvent.ChangesSkipped(deleted(lifecycle), this)));
        }

        private List<Long> deleted(Lifecycle lifecycle) {
            Set<Long> staying = Set.copyOf(kept);
            return lifecycle
                    .spread
                    .openings()
                    .filter(opening -> !staying.contains(opening.number()))
                    .flatMap(opening -> lifecycle.spread(opening.number()).stream())
                    .map(Leaderboard::number)
                    .toList();
        }
    }
}

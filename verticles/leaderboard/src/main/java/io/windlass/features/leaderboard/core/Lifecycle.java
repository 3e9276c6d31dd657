package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.SpreadLog;
import io.windlass.features.leaderboard.archive.SpreadLog.SpreadChange;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.BoardMarks;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Spread;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.season.ClosedSeason;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens, changes and deletes the leaderboards of a partition, and ends their seasons. */
public final class Lifecycle {
    final SpreadLog spread;

    private final Leaderboards state;
    private final Rows<Leaderboard> leaderboards;
    private final Rows<NamedRow> names;
    private final Rows<Season> seasons;
    private final Rows<ClosedSeason> closedSeasons;
    private final Records<Long, Successor> successors;
    private final Records<Long, Zone> zones;
    private final Records<Long, SeasonTie> ties;
    private final ByteStore bytes;

    /** The tie rule of a season that ended before its leaderboard got another. */
    record SeasonTie(long season, Tie tie) {
        static final RecordTable<Long, SeasonTie> ROWS =
                RecordTable.of("leaderboard-season-ties", Long.class, SeasonTie.class);
    }

    /** The newest leaderboard with the id of a deleted one, to which the name still leads. */
    record Successor(long first, long newest) {
        static final RecordTable<Long, Successor> ROWS =
                RecordTable.of("leaderboard-successors", Long.class, Successor.class);
    }

    /** The time zone of a leaderboard's resets, unless it is UTC. */
    record Zone(long leaderboard, String name) {
        static final RecordTable<Long, Zone> ROWS = RecordTable.of("leaderboard-zones", Long.class, Zone.class);
    }

    Lifecycle(Leaderboards state, TableSource source) {
        this.state = state;
        this.leaderboards = source.rows(Leaderboard.ROWS);
        this.names = source.rows(Leaderboards.NAMES);
        this.spread = new SpreadLog(source);
        this.seasons = source.rows(Season.ROWS);
        this.closedSeasons = source.rows(ClosedSeason.ROWS);
        this.successors = Successor.ROWS.in(source);
        this.zones = Zone.ROWS.in(source);
        this.ties = SeasonTie.ROWS.in(source);
        this.bytes = source.bytes();
    }

    /**
     * The number of the newest leaderboard with the id of the deleted leaderboard {@code first}.
     */
    long newest(long first) {
        return successors.find(first).map(Successor::newest).orElse(first);
    }

    /**
     * Whether a new leaderboard would share its sets in the external engine with a deleted one that other partitions
     * have written. Their deletion could arrive after its scores. Only refusals may depend on this.
     */
    public boolean wouldMixCopies(Id128 name, boolean isSpread) {
        return state.sets().hasSeveralWriters()
                && lastNamed(name)
                        .map(row -> row.isDeleted() && row.rules().isSpread() != isSpread)
                        .or(() -> state.freed
                                .flagsOf(name)
                                .map(flags -> ((flags & Leaderboard.WAS_SPREAD) != 0) != isSpread))
                        .orElse(false);
    }

    /** The newest leaderboard with a name, even a deleted one, unless it is freed. */
    Optional<Leaderboard> lastNamed(Id128 name) {
        return names.find(Key.of(name)).map(first -> state.leaderboard(newest(first.handle())));
    }

    /** Makes sure that a name no longer leads to a deleted leaderboard; true if it leads nowhere from now on. */
    boolean releaseName(Id128 name, long number) {
        Optional<Leaderboard> newest = lastNamed(name);
        if (newest.isEmpty()) {
            return false;
        }
        successors.removeIfPresent(names.word(Key.of(name), NamedRow.HANDLE, 0));
        if (newest.get().number() == number) {
            names.remove(Key.of(name));
            return true;
        }
        names.put(new NamedRow(name, newest.get().number()));
        return false;
    }

    /** The commands that the leader sends by itself. Reads committed rows only. */
    public List<Command<Leaderboards>> due(Deadlines deadlines, int tombstonesKept) {
        return Stream.of(
                        state.ends().due(deadlines),
                        state.tombstones().due(tombstonesKept),
                        state.winners().due(deadlines),
                        state.remains().due(deadlines),
                        state.past.steps.due(deadlines),
                        FreeLeaderboards.due(state),
                        DropEmptyKeys.due(state, tombstonesKept))
                .flatMap(List::stream)
                .toList();
    }

    String zoneOf(Leaderboard row) {
        return zones.find(row.number()).map(Zone::name).orElse(Cron.UTC);
    }

    /** Whether the season with this number is one of the leaderboard's. */
    public boolean hasSeason(Leaderboard row, long season) {
        return seasons.find(Key.of(season))
                .flatMap(found -> state.inSeason(row, found.ordinal()))
                .filter(then -> then.season() == season)
                .isPresent();
    }

    /** The end of a season that begins now. For decisions only, see {@link Cron#end}. */
    long nextEnd(Leaderboard row, Moment moment) {
        // Copies wait for their season, so a partition that was down makes up for each reset.
        long from = row.isRanged() && row.endsAtNanos() != Leaderboard.NEVER ? row.endsAtNanos() : Long.MAX_VALUE;
        return Cron.end(state.resetOf(row), zoneOf(row), Math.min(from, moment.timeNanos()));
    }

    /** The number of openings and other changes of spread leaderboards. */
    public long spreadCount() {
        return spread.count();
    }

    /** The leaderboard of a numbered change, unless it is deleted. */
    Optional<Leaderboard> spread(long number) {
        return spread.find(number)
                .map(row -> state.leaderboard(row.leaderboard()))
                .filter(row -> !row.isDeleted());
    }

    /** The number of a spread leaderboard's opening, which is the same in all partitions. */
    long opening(Leaderboard row) {
        return spread.all()
                .filter(one -> one.leaderboard() == row.number())
                .findFirst()
                .orElseThrow()
                .number();
    }

    /** Returns, in order, the commands that repeat the changes numbered above {@code after}. */
    public List<Command<Leaderboards>> spreadChanges(long after) {
        List<Command<Leaderboards>> commands = new ArrayList<>();
        long next = after + 1;
        for (Spread change : spread.all().filter(one -> one.number() > after).toList()) {
            if (change.number() > next) {
                commands.add(BoardCommand.SkipChanges.of(spread, next, change.number() - 1));
            }
            commands.add(copy(change.number(), state.leaderboard(change.leaderboard())));
            next = change.number() + 1;
        }
        if (next <= spread.count()) {
            commands.add(BoardCommand.SkipChanges.of(spread, next, spread.count()));
        }
        return List.copyOf(commands);
    }

    /** Copies have the newest settings, so the last one leads to those. */
    private Command<Leaderboards> copy(long number, Leaderboard row) {
        String id = state.idOf(row);
        Optional<SpreadChange> change = spread.change(number);
        if (change.isEmpty()) {
            OpenLeaderboard opening = new OpenLeaderboard(row.tenant(), row.rules(), number, id, state.resetOf(row));
            var creation = new BoardCommand.CreateLeaderboard(opening, row.isAscending(), zoneOf(row));
            return OptionsCommand.opening(
                    creation,
                    state.ranges
                            .division(row)
                            .map(ranges ->
                                    new RangeCommand.OpenRanges(creation, ranges, Optional.of(row.openedAtNanos()))),
                    state.optionsOf(row),
                    state.marksOf(row));
        }
        if (change.get().isDeletion()) {
            return change.get().endedSeason() > 0
                    ? new BoardCommand.DeleteSeason(
                            row.tenant(), id, number, change.get().endedSeason())
                    : new BoardCommand.DeleteLeaderboard(row.tenant(), id, number);
        }
        if (change.get().endedSeason() > 0) {
            return new BoardCommand.EndSeason(
                    row.tenant(), id, number, change.get().endedSeason());
        }
        var settings = new BoardCommand.ChangeLeaderboard(
                row.tenant(),
                id,
                number,
                Optional.of(row.rules().operator()),
                Optional.empty(),
                Optional.of(state.resetOf(row)),
                Optional.of(zoneOf(row)));
        Optional<Integer> grace =
                state.options.find(row.number()).map(stored -> stored.options().graceSeconds());
        var whole = new OptionsCommand.ChangeSettings(settings, grace, state.marksOf(row), true, true);
        return BoardOptions.marks(state.options, row).isPresent() ? whole : whole.unmarked();
    }

    /** The outcome of a numbered change that comes too early or again. */
    Optional<Outcome<Leaderboards>> outOfTurn(long number) {
        long next = spread.count() + 1;
        if (number <= 0 || number == next) {
            return Optional.empty();
        }
        return Optional.of(Outcome.answered(
                number < next
                        ? Answer.done()
                        : new Unavailable(
                                Unavailable.Reason.STARTING, "an earlier leaderboard is still being opened")));
    }

    /** Gives a change the next number if its leaderboard is spread. */
    void count(Leaderboard row, boolean isDeletion, long endedSeason) {
        if (row.rules().isSpread()) {
            spread.addChange(row.number(), isDeletion, endedSeason);
        }
    }

    /** Opens a leaderboard on which the highest score wins, and which resets in UTC. */
    void open(OpenLeaderboard command, Moment moment) {
        open(command, 0, Cron.end(command.reset(), Cron.UTC, moment.timeNanos()), moment);
    }

    /** Returns the new row. A single-partition leaderboard with the id becomes spread. */
    Leaderboard open(OpenLeaderboard command, int flags, long endNanos, Moment moment) {
        Id128 name = BoardKeys.name(command.tenant(), command.id());
        state.keys().removeExpiry(name);
        // Its scores are marked with their order, and have no copies.
        state.find(name)
                .filter(row -> (row.flags() & Leaderboard.ASCENDING) != flags || state.options.contains(row.number()))
                .ifPresent(this::delete);
        Optional<Leaderboard> existing = state.find(name);
        long number = existing.map(Leaderboard::number).orElseGet(() -> state.freed.boardNumbers.take(1));
        if (command.spread() > 0) {
            spread.addOpening(command.spread(), number);
        }
        if (existing.isPresent()) {
            leaderboards.put(existing.get().with(command.rules()));
            return state.leaderboard(number);
        }
        long season = beginSeason(flags, 1, 0, moment);
        // DEL deletes a large key and opens it again.
        int inherited = lastNamed(name).map(Leaderboard::flags).orElse(0) & Leaderboard.REDIS_ONLY;
        Optional<NamedRow> first = names.find(Key.of(name));
        first.ifPresentOrElse(
                row -> successors.put(new Successor(row.handle(), number)),
                () -> names.add(new NamedRow(name, number)));
        int recreated = first.isPresent() || state.freed.boardNumbers.mayHaveFreed() ? Leaderboard.RECREATED : 0;
        leaderboards.put(new Leaderboard(
                number,
                command.tenant(),
                command.rules(),
                moment.timeNanos(),
                state.store(command.id()),
                season,
                endNanos,
                command.reset().isEmpty() ? 0 : state.store(command.reset()),
                0,
                flags | inherited | recreated));
        return state.leaderboard(number);
    }

    void claim(Id128 name) {
        leaderboards.put(state.find(name).orElseThrow().claimed());
    }

    /** Whether a leaderboard has nothing but scores: no settings and no past seasons. */
    public boolean isPlain(Leaderboard board) {
        return board.rules().equals(Leaderboard.Rules.USUAL)
                && !board.isAscending()
                && (!board.isClaimed() || state.optionsOf(board).equals(BoardOptions.NONE))
                && BoardOptions.marks(state.options, board)
                        .filter(BoardMarks::areSet)
                        .isEmpty()
                && board.endsAtNanos() == Leaderboard.NEVER
                && state.season(board.season()).ordinal() == 1;
    }

    void setZone(Leaderboard row, String zone) {
        if (!zone.equals(Cron.UTC)) {
            zones.put(new Zone(row.number(), zone));
        } else if (zones.contains(row.number())) {
            zones.remove(row.number());
        }
    }

    /** Stores a row with the cron expression {@code reset}, which may be empty. */
    void put(Leaderboard row, String reset, long endNanos) {
        removeExpiry(row);
        if (row.resetReference() != 0) {
            bytes.remove(row.resetReference());
        }
        leaderboards.put(row.resetting(reset.isEmpty() ? 0 : state.store(reset), endNanos));
    }

    /** Settings and seasons take the right to operate, so the right to score must not end them. */
    private void removeExpiry(Leaderboard row) {
        state.keys().removeExpiry(BoardKeys.name(row.tenant(), state.idOf(row)));
    }

    /** Frees the id at once, and leaves the scores to {@link Remains}. Called by events only. */
    public void delete(Leaderboard row) {

        put(row.deleted(), "", Leaderboard.NEVER);
        setZone(row, Cron.UTC);
        state.remains().add(row);
    }

    /** Closes the current season and starts one that ends at {@code endNanos}. */
    void closeSeason(Leaderboard row, long endNanos, Moment moment) {
        removeExpiry(row);
        Season old = state.season(row.season());

        long now = moment.timeNanos();
        seasons.put(new Season(old.number(), old.ordinal(), old.before(), old.beganAtNanos(), now));
        leaderboards.put(row.in(beginSeason(row.flags(), old.ordinal() + 1, old.number(), moment), endNanos));
        if (!row.rules().isOutside()) {
            closedSeasons.put(new ClosedSeason(old.number(), row.number(), moment.sequence()));
        }
    }

    /** Adds a season, and its twin if the leaderboard has {@link Ranges}; returns its number. */
    public long beginSeason(int flags, int ordinal, long before, Moment moment) {
        int width = (flags & Leaderboard.RANGED) == 0 ? 1 : 2;
        long first = state.freed.seasonNumbers.take(width);
        for (int i = 0; i < width; i++) {
            seasons.put(new Season(first + i, ordinal, (int) (i == 0 ? before : first), moment.timeNanos(), 0));
        }
        return first + width - 1;
    }

    /** Has the final standings of a season written again, if it is closed. */
    void amend(long leaderboard, long season, long sequence) {
        if (closedSeasons.contains(Key.of(season))) {
            closedSeasons.put(new ClosedSeason(season, leaderboard, sequence));
        }
    }

    /** Whether a season of a spread leaderboard has yet to begin in this partition. */
    boolean awaits(long opening, long ordinal) {
        return opening > spreadCount()
                || spread(opening)
                        .filter(row -> state.season(row.season()).ordinal() < ordinal)
                        .isPresent();
    }

    Tie tie(Leaderboard row, long season) {
        return ties.count() == 0
                ? row.rules().tie()
                : ties.find(season).map(SeasonTie::tie).orElse(row.rules().tie());
    }

    /** Fixes the tie rule of the seasons that have ended. */
    void keepTies(Leaderboard row) {
        for (long past = state.season(row.season()).before();
                past != 0 && !ties.contains(past);
                past = state.season(past).before()) {
            ties.put(new SeasonTie(past, row.rules().tie()));
        }
    }
}

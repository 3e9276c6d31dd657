package io.windlass.features.leaderboard.core;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.leaderboard.core.Leaderboard.Rules;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.spi.ranks.SortedSets;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The leaderboards of one partition. */
public final class Leaderboards {
    private static final RowType<NamedRow> NAMES = NamedRow.rows("leaderboard-names");
    private static final RowType<DecidedId> EVENTS = DecidedId.rows("score-events");

    /** Caches the last name hash, since consecutive scores are often for the same leaderboard. */
    private static volatile Name newest = new Name(0, "", Hashes.ofTenantText(0, ""));

    public static final List<RowType<?>> TABLES =
            List.of(
                    Leaderboard.ROWS,
                    NAMES,
                    Spread.ROWS,
                    Season.ROWS,
                    ClosedSeason.ROWS,
                    Score.ROWS,
                    EVENTS);

    private final Rows<Leaderboard> leaderboards;
    private final Rows<NamedRow> names;
    private final Rows<Spread> spread;
    private final Rows<Season> seasons;
    private final Rows<ClosedSeason> closedSeasons;
    private final Rows<Score> scores;
    private final Rows<DecidedId> events;
    private final ByteStore bytes;
    private final LeaderboardView view;
    private final SeasonEnds ends = new SeasonEnds();
    private final ClosedSeasons closed = new ClosedSeasons();
    private final Tombstones tombstones;
    private final SortedSets sets;

    private record Name(int tenant, String leaderboard, Id128 hash) {}

    /**
     * Creates the state over the tables of {@code source}.
     *
     * @param sets the external ranking engine, or {@link SortedSets#NONE}
     */
    public Leaderboards(TableSource source, SortedSets sets) {
        this.sets = sets;
        this.leaderboards = source.rows(Leaderboard.ROWS);
        this.names = source.rows(NAMES);
        this.spread = source.rows(Spread.ROWS);
        this.seasons = source.rows(Season.ROWS);
        this.closedSeasons = source.rows(ClosedSeason.ROWS);
        this.scores = source.rows(Score.ROWS);
        this.events = source.rows(EVENTS);
        this.bytes = source.bytes();
        this.view = new LeaderboardView(this, scores);
        this.tombstones = new Tombstones(scores);
        leaderboards.follow(ends);
        closedSeasons.follow(closed);
    }

    /** The key of a leaderboard. */
    public static Id128 name(int tenant, String leaderboard) {
        Name known = newest;
        if (known.tenant != tenant || !known.leaderboard.equals(leaderboard)) {
            known = new Name(tenant, leaderboard, Hashes.ofTenantText(tenant, leaderboard));
            newest = known;
        }
        return known.hash;
    }

    /** The key of a user on a leaderboard. */
    public static Id128 member(Id128 leaderboard, String user) {
        byte[] scope = new Sink(2 * Long.BYTES).u128(leaderboard).toBytes();
        return Hashes.sha256Of128(scope, user.getBytes(StandardCharsets.UTF_8));
    }

    /** The external ranking engine. */
    public SortedSets sets() {
        return sets;
    }

    /** The ranks, which reflect committed rows only. */
    public LeaderboardView view() {
        return view;
    }

    /** Prefetches a player's score row. The return value is meaningless. */
    long touch(Player player) {
        Optional<NamedRow> found = names.find(Key.of(player.leaderboardName()));
        if (found.isEmpty()) {
            return 0;
        }
        long season = leaderboards.word(found.get().handle(), Leaderboard.SEASON);
        return scores.touch(Key.of(Leaderboard.member(player.member(), season)));
    }

    /** The scheduled season ends, which reflect committed rows only. */
    public SeasonEnds ends() {
        return ends;
    }

    /** The closed seasons, which reflect committed rows only. */
    public ClosedSeasons closed() {
        return closed;
    }

    /** The removed members, which reflect committed rows only. */
    public Tombstones tombstones() {
        return tombstones;
    }

    public Optional<Leaderboard> find(Id128 name) {
        return names.find(Key.of(name)).map(row -> leaderboard(row.handle()));
    }

    public Leaderboard leaderboard(long number) {
        return leaderboards
                .find(Key.of(number))
                .orElseThrow(() -> new Invariant("a leaderboard has no row"));
    }

    public long count() {
        return leaderboards.count();
    }

    /** Counts a tenant's non-empty leaderboards that this partition ranks alone. */
    public long countWithMembers(int tenant) {
        return LongStream.rangeClosed(1, leaderboards.count())
                .mapToObj(this::leaderboard)
                .filter(one -> one.tenant() == tenant && one.rules().isRankedHere())
                .filter(one -> view.size(one) > 0)
                .count();
    }

    /** The number of leaderboards that are spread over all partitions. */
    public long spreadCount() {
        return spread.count();
    }

    /**
     * Returns, in order, the commands that open the spread leaderboards numbered above {@code
     * after}.
     */
    public List<OpenLeaderboard> spread(long after) {
        List<OpenLeaderboard> commands = new ArrayList<>();
        for (long number = after + 1; number <= spread.count(); number++) {
            long found = spread.word(number, 1);
            Leaderboard row = leaderboard(found);
            commands.add(
                    new OpenLeaderboard(
                            row.tenant(), row.rules(), number, idOf(row), resetOf(row)));
        }
        return commands;
    }

    public Season season(long number) {
        return seasons.find(Key.of(number)).orElseThrow(() -> new Invariant("a season has no row"));
    }

    /**
     * Returns the leaderboard in season {@code ordinal}, from 1; empty if there is no such season.
     */
    public Optional<Leaderboard> inSeason(Leaderboard leaderboard, long ordinal) {
        Season season = season(leaderboard.season());
        while (season.ordinal() > ordinal && season.before() != 0) {
            season = season(season.before());
        }
        return season.ordinal() == ordinal
                ? Optional.of(leaderboard.in(season.number(), Leaderboard.NEVER))
                : Optional.empty();
    }

    /** Returns the leaderboard in season {@code ordinal}, by default the current one. */
    public Optional<Leaderboard> inSeason(Leaderboard now, Optional<Long> ordinal) {
        return ordinal.map(named -> inSeason(now, named)).orElse(Optional.of(now));
    }

    /** Returns up to {@code limit} seasons, newest first. */
    public List<Season> seasons(Leaderboard leaderboard, int limit) {
        List<Season> found = new ArrayList<>();
        for (long next = leaderboard.season(); next != 0 && found.size() < limit; ) {
            Season season = season(next);
            found.add(season);
            next = season.before();
        }
        return found;
    }

    /** The number of members of a leaderboard in one of its seasons. */
    public int size(Leaderboard leaderboard, Season season) {
        return view.size(leaderboard.in(season.number(), Leaderboard.NEVER));
    }

    /** The number that the next season gets. */
    long nextSeason() {
        return seasons.count() + 1;
    }

    boolean hasRoomForSeason() {
        return seasons.count() < Score.SEASONS_MAX;
    }

    /** The score of a player in the season of a leaderboard. */
    Optional<Score> score(Leaderboard leaderboard, Player player) {
        return score(leaderboard.member(player));
    }

    /** The row of a member that has a score. */
    Optional<Score> score(Id128 member) {
        return scores.find(Key.of(member)).filter(Score::isRanked);
    }

    /** The row of a member that has a score, or was removed and not yet purged. */
    Optional<Score> row(Id128 member) {
        return scores.find(Key.of(member));
    }

    Optional<Score> tombstone(Id128 member) {
        return row(member).filter(row -> !row.isRanked());
    }

    /** Frees the row of a member that has no score. */
    void purge(Id128 member) {
        Optional<Score> row = tombstone(member);
        if (row.isPresent()) {
            scores.remove(Key.of(member));
            bytes.remove(row.get().userReference());
        }
    }

    long needEvent(Id128 player, Id128 id) {
        return events.need(Key.of(player, id));
    }

    Optional<DecidedId> decided(Id128 player, Id128 id) {
        return events.find(Key.of(player, id));
    }

    public String idOf(Leaderboard row) {
        return text(row.idReference());
    }

    /** Returns the cron expression for resets, or an empty string if there is none. */
    String resetOf(Leaderboard row) {
        return row.resetReference() == 0 ? "" : text(row.resetReference());
    }

    String userOf(Score row) {
        return text(row.userReference());
    }

    /** Reads a string from the byte store. */
    String text(long reference) {
        return new String(bytes.get(reference), StandardCharsets.UTF_8);
    }

    void open(OpenLeaderboard command, Moment moment) {
        Optional<Leaderboard> existing = find(name(command.tenant(), command.id()));
        long number = existing.map(Leaderboard::number).orElse(leaderboards.count() + 1);
        if (command.spread() > 0) {
            spread.put(new Spread(command.spread(), number));
        }
        if (existing.isPresent()) {
            leaderboards.put(existing.get().with(command.rules()));
            return;
        }
        long season = nextSeason();
        seasons.put(new Season(season, 1, 0, moment.timeNanos(), 0));
        names.add(new NamedRow(name(command.tenant(), command.id()), number));
        leaderboards.put(
                new Leaderboard(
                        number,
                        command.tenant(),
                        command.rules(),
                        moment.timeNanos(),
                        store(command.id()),
                        season,
                        end(command.reset(), moment),
                        command.reset().isEmpty() ? 0 : store(command.reset()),
                        0));
    }

    /** Closes the current season and starts the next one. */
    void closeSeason(long leaderboard, Moment moment) {
        Leaderboard row = leaderboard(leaderboard);
        Season old = season(row.season());
        long next = nextSeason();
        long now = moment.timeNanos();
        seasons.put(new Season(old.number(), old.ordinal(), old.before(), old.beganAtNanos(), now));
        seasons.put(new Season(next, old.ordinal() + 1, (int) old.number(), now, 0));
        leaderboards.put(row.in(next, end(resetOf(row), moment)));
        if (!row.rules().isOutside()) {
            closedSeasons.put(new ClosedSeason(old.number(), leaderboard, moment.sequence()));
        }
    }

    private static long end(String reset, Moment moment) {
        return Cron.read(reset)
                .map(cron -> cron.after(moment.timeNanos()).orElse(Leaderboard.NEVER))
                .orElse(Leaderboard.NEVER);
    }

    /** Stores a member's new points and records the event id, if any. */
    void score(Scored event, long sequence) {
        Leaderboard leaderboard = leaderboard(event.leaderboard());
        place(leaderboard, event.member(), event.user(), event.after(), sequence);
        // Event ids are deduplicated across seasons, so remove the season from the key.
        Id128 player = Leaderboard.member(event.member(), leaderboard.season());
        event.event().ifPresent(id -> events.add(new DecidedId(player, id.value(), sequence, 0)));
    }

    /** Stores the scores of {@code event}, opening the leaderboard first if necessary. */
    void put(ScoresPut event, Moment moment) {
        PutScores command = event.cause();
        Id128 name = name(command.tenant(), command.leaderboard());
        if (find(name).isEmpty()) {
            open(
                    new OpenLeaderboard(
                            command.tenant(), Rules.USUAL, 0, command.leaderboard(), ""),
                    moment);
        }
        Leaderboard leaderboard = find(name).orElseThrow();
        for (ScoreChange change : event.changes()) {
            Player player = event.player(change);
            Optional<String> user = Optional.of(player.user());
            Id128 member = leaderboard.member(player);
            place(leaderboard, member, user, change.after(), moment.sequence());
        }
    }

    /** Clears the scores of the command's members. */
    void remove(RemoveMembers command) {
        find(name(command.tenant(), command.leaderboard()))
                .ifPresent(
                        leaderboard ->
                                command.players().stream()
                                        .flatMap(one -> score(leaderboard, one).stream())
                                        .forEach(row -> scores.put(row.having(Held.NOTHING))));
    }

    /** Restores the score that a player had before the revoked events. */
    void revoke(ScoresRevoked event, long sequence) {
        leaderboards.put(leaderboard(event.leaderboard()).revoked(sequence));
        scores.put(row(event.cause().member()).orElseThrow().having(event.cause().then()));
        long season = event.cause().season();
        if (closedSeasons.contains(Key.of(season))) {
            closedSeasons.put(new ClosedSeason(season, event.leaderboard(), sequence));
        }
    }

    /**
     * Stores a member's points. If they are unchanged, {@code reachedAt} is kept too.
     *
     * @param user the user id; required if the member has no row yet
     */
    private void place(
            Leaderboard leaderboard,
            Id128 member,
            Optional<String> user,
            Points points,
            long sequence) {
        Optional<Score> row = scores.find(Key.of(member));
        Optional<Score> before = row.filter(Score::isRanked);
        boolean isSame = before.isPresent() && before.get().points().equals(points);
        scores.put(
                new Score(
                        member,
                        points,
                        isSame ? before.get().reachedAt() : sequence,
                        leaderboard.season(),
                        row.isPresent() ? row.get().userReference() : store(user.orElseThrow()),
                        leaderboard.rules().isOutside()));
    }

    private long store(String text) {
        return bytes.add(text.getBytes(StandardCharsets.UTF_8));
    }
}

package io.windlass.features.leaderboard.core;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.FreedRows;
import io.windlass.features.leaderboard.archive.HandleTags;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.BoardMarks;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Leaderboard.Rules;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.keyspace.Keyspace;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.season.ClosedSeason;
import io.windlass.features.leaderboard.season.ClosedSeasons;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.features.leaderboard.staging.StagedSets;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.spi.ranks.SortedSets;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.NameIndex;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The leaderboards of one partition. */
public final class Leaderboards implements ChannelState {
    static final RowType<NamedRow> NAMES = NamedRow.removableRows("leaderboard-names");
    static final RowType<DecidedId> EVENTS = DecidedId.rows("score-events");

    public final NameIndex<Leaderboard> byName;
    public final BoardIndex index;
    public final PastSeasons past;
    public final FreedRows freed;
    public final HandleTags tags;
    public final Ranges ranges;
    public final Forks forks;
    public final StagedSets staged;
    public final BoardNews news = new BoardNews(this);
    public final Records<Long, BoardOptions.OptionsRow> options;
    final Rows<Leaderboard> leaderboards;
    private final Leaderboard.Finder finder;

    final Rows<Season> seasons;

    public final Rows<Score> scores;
    final Rows<DecidedId> events;
    private final ByteStore bytes;
    private final LeaderboardView view;
    private final SeasonEnds ends = new SeasonEnds();
    private final ClosedSeasons closed = new ClosedSeasons();
    private final Tombstones tombstones;
    private final SortedSets sets;
    private final Lifecycle lifecycle;
    private final Remains remains;
    private final Profiles profiles;
    private final Winners winners;
    private final Keyspace keys;
    private final Drafts drafts;

    /**
     * Creates the state over the tables of {@code source}.
     *
     * @param sets the external ranking engine, or {@link SortedSets#NONE}
     * @param committed the state of the committed rows, if these are others
     */
    public Leaderboards(TableSource source, SortedSets sets, Optional<Leaderboards> committed) {
        this.sets = sets;
        this.forks = committed.isPresent() ? committed.get().forks : new Forks(source);
        this.leaderboards = source.rows(Leaderboard.ROWS);
        this.finder = new Leaderboard.Finder(source.rows(NAMES), leaderboards);

        this.seasons = source.rows(Season.ROWS);

        this.scores = source.rows(Score.ROWS);
        this.events = source.rows(EVENTS);
        this.bytes = source.bytes();
        this.options = BoardOptions.ROWS.in(source);
        this.byName = new NameIndex<>(
                row -> numbered(leaderboards.wordAt(row, 0)).filter(one -> !one.isDeleted()),
                Leaderboard::tenant,
                this::idOf);
        this.index = new BoardIndex(this, source);
        this.past = new PastSeasons(this, source);
        this.freed = new FreedRows(source);
        this.tags = new HandleTags(source);
        this.view = new LeaderboardView(this, scores);
        this.tombstones = new Tombstones(scores);
        this.lifecycle = new Lifecycle(this, source);
        this.remains = new Remains(this, source);
        this.profiles = new Profiles(source);
        this.winners = new Winners(this, source);
        this.keys = new Keyspace(source, committed.map(Leaderboards::keys));
        this.drafts = new Drafts(this, source, committed.orElse(this));
        this.ranges = new Ranges(this, source);
        this.staged = new StagedSets(
                source,
                (name, row) -> find(name)
                        .filter(board -> !profiles.of(board.in(row.season(), Leaderboard.NEVER), row.member())
                                .equals(Profile.NONE))
                        .isPresent());
        leaderboards.follow(index);
        leaderboards.follow(news);
        leaderboards.follow(ends);
        leaderboards.follow(byName);
        source.rows(ClosedSeason.ROWS).follow(closed);
    }

    /** The external ranking engine. */
    public SortedSets sets() {
        return sets;
    }

    /** The ranks of the committed scores that are in memory. */
    public LeaderboardView view() {
        return view;
    }

    /** Opens, changes and deletes leaderboards, and ends their seasons. */
    public Lifecycle lifecycle() {
        return lifecycle;
    }

    @Override
    public Channels channels() {
        return ranges.channels;
    }

    /** The rows that deleted leaderboards have left. */
    public Remains remains() {
        return remains;
    }

    /** The winners of seasons that wait for their webhook. */
    public Winners winners() {
        return winners;
    }

    /** The hashes and expiries of the Redis port. */
    public Keyspace keys() {
        return keys;
    }

    public Profiles profiles() {
        return profiles;
    }

    /** Prefetches a player's score row and event id. The return value is meaningless. */
    long touch(Player player, Optional<CommandId> event) {
        long number = finder.firstNumber(player.leaderboardName());
        if (number == 0) {
            return 0;
        }
        int flags = Leaderboard.flags(leaderboards.word(number, Leaderboard.RULES));
        if ((flags & Leaderboard.DELETED) != 0) {
            number = lifecycle.newest(number);
            flags = Leaderboard.RECREATED;
        }
        Id128 scope = Leaderboard.eventScope(player.member(), number, flags);
        long season = leaderboards.word(number, Leaderboard.SEASON);
        return (event.isPresent() ? events.need(Key.of(scope, event.get().value())) : 0)
                ^ scores.touch(Key.of(Leaderboard.member(player.member(), season)));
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

    /** The leaderboard that has this name now; never a deleted one. */
    public Optional<Leaderboard> find(Id128 name) {
        long number = finder.firstNumber(name);
        Optional<Leaderboard> first = number == 0 ? Optional.empty() : finder.find(number);
        return first.isPresent() && first.get().isDeleted()
                ? Optional.of(leaderboard(lifecycle.newest(first.get().number())))
                        .filter(row -> !row.isDeleted())
                : first;
    }

    public Leaderboard leaderboard(long number) {
        return finder.find(number).orElseThrow(() -> new Invariant("a leaderboard has no row"));
    }

    /** The leaderboard with a number, unless it is freed. */
    public Optional<Leaderboard> numbered(long number) {
        return finder.find(number);
    }

    public Drafts drafts() {
        return drafts;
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
            next = (leaderboard.isRanged() ? season(next - 1) : season).before();
        }
        return found;
    }

    /** The number of members of a leaderboard in one of its seasons. */
    public int size(Leaderboard leaderboard, Season season) {
        Leaderboard then = leaderboard.in(season.number(), Leaderboard.NEVER);
        return standings(then).size(then);
    }

    /** The ranks of a leaderboard's season, wherever its scores are. */
    public Standings standings(Leaderboard board) {
        return past.archive
                .find(board.season())
                .filter(season -> season.length() > 0)
                .<Standings>map(season -> new ArchivedStandings(this, season))
                .orElse(view);
    }

    public boolean hasRoomForSeason(boolean isRanged) {
        return freed.seasonNumbers.hasRoom(isRanged ? 2 : 1);
    }

    /** The score of a player in the season of a leaderboard. */
    public Optional<Score> score(Leaderboard leaderboard, Player player) {
        return score(leaderboard.member(player));
    }

    /** The same as a version, which is {@link Held#NOTHING} without a score. */
    Held held(Leaderboard leaderboard, Player player) {
        Optional<Score> row = score(leaderboard, player);
        return row.isPresent() ? row.get().held() : Held.NOTHING;
    }

    /** The row of a member that has a score. */
    public Optional<Score> score(Id128 member) {
        return scores.find(Key.of(member)).filter(Score::isRanked);
    }

    /** The row of a member that has a score, or was removed and not yet purged. */
    Optional<Score> row(Id128 member) {
        return scores.find(Key.of(member));
    }

    Optional<Score> tombstone(Id128 member) {
        return row(member).filter(row -> !row.isRanked());
    }

    /** Frees the row of a member. */
    void purge(Score row) {
        scores.remove(Key.of(row.member()));
        bytes.remove(row.userReference());
        profiles.removeMetadata(row.member());
    }

    /** The leaderboard may have been replaced since {@link #touch} declared the id. */
    Optional<DecidedId> decided(Leaderboard row, Player player, Id128 id) {
        Id128 scope = Leaderboard.eventScope(player.member(), row.number(), row.flags());
        return events.lookUp(Key.of(scope, id));
    }

    public String idOf(Leaderboard row) {
        return text(row.idReference());
    }

    /** Returns the cron expression for resets, or an empty string if there is none. */
    String resetOf(Leaderboard row) {
        return row.resetReference() == 0 ? "" : text(row.resetReference());
    }

    public String userOf(Score row) {
        return text(row.userReference());
    }

    /** Reads a string from the byte store. */
    public String text(long reference) {
        return new String(bytes.get(reference), StandardCharsets.UTF_8);
    }

    public BoardOptions optionsOf(Leaderboard row) {
        return BoardOptions.of(options, row.number());
    }

    public int decimals(Leaderboard row) {
        return optionsOf(row).decimals();
    }

    public BoardMarks marksOf(Leaderboard row) {
        return BoardMarks.of(row, BoardOptions.marks(options, row), lifecycle.zoneOf(row));
    }

    /** Opens the leaderboard of a new Redis key. Called by events only. */
    public Leaderboard openKey(int tenant, String key, Moment moment) {
        Id128 name = BoardKeys.name(tenant, key);
        lifecycle.open(new OpenLeaderboard(tenant, Rules.USUAL, 0, key, ""), moment);
        if (freed.boardNumbers.mayHaveFreed()) {
            leaderboards.put(find(name).orElseThrow().flagged(Leaderboard.REDIS_ONLY));
        }
        return find(name).orElseThrow();
    }

    /** Clears a player's name, and the score with its metadata in the leaderboard's season. */
    void remove(Leaderboard leaderboard, Player player) {
        score(leaderboard, player).ifPresent(row -> {
            put(row.having(Held.NOTHING));
            profiles.remove(leaderboard, player);
            ranges.changed(leaderboard, row.member(), Optional.of(row));
            ranges.renamed(leaderboard, player);
        });
    }

    /** Restores the score that a player had before the revoked events. */
    public void revoke(long leaderboard, long season, Id128 member, Held restored, long sequence) {
        leaderboards.put(leaderboard(leaderboard).revoked(sequence));
        Score lost = row(member).orElseThrow();
        put(lost.having(restored));
        profiles.removeMetadata(member);
        ranges.changed(leaderboard(leaderboard), member, Optional.of(lost));
        lifecycle.amend(leaderboard, season, sequence);
    }

    /**
     * Stores a member's points. If they are unchanged, {@code reachedAt} is kept too.
     *
     * @param user the user id; required if the member has no row yet
     */
    void place(Leaderboard leaderboard, Id128 member, Optional<String> user, Points points, long sequence) {
        Optional<Score> row = scores.find(Key.of(member));
        Optional<Score> before = row.filter(Score::isRanked);
        boolean isSame = before.isPresent() && before.get().points().equals(points);
        put(new Score(
                member,
                points,
                isSame ? before.get().reachedAt() : sequence,
                leaderboard.season(),
                row.isPresent() ? row.get().userReference() : store(user.orElseThrow()),
                leaderboard.rules().isOutside(),
                leaderboard.isAscending(),
                isSame ? before.get().ordinal() : 0));
        ranges.changed(leaderboard, member, before);
    }

    private void put(Score row) {
        scores.put(row);
        staged.changed(row);
    }

    long store(String text) {
        return bytes.add(text.getBytes(StandardCharsets.UTF_8));
    }
}

package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.ArchivedScore;
import io.windlass.features.leaderboard.archive.ArchivedSeason;
import io.windlass.features.leaderboard.archive.ArchivedSeason.Stage;
import io.windlass.features.leaderboard.archive.SeasonArchive;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.OutsideScan;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.season.ClosedSeason;
import io.windlass.features.leaderboard.season.Grace;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Moves the scores of past seasons between memory and the {@link SeasonArchive}, and deletes past seasons. */
public final class PastSeasons {
    public final SeasonArchive archive;
    final SeasonSteps steps;
    final Records<Long, Grace> graces;

    private final Leaderboards state;
    private final Rows<Season> seasons;
    private final Rows<ClosedSeason> closed;
    private final Records<Long, Lifecycle.SeasonTie> ties;
    private final Records<Long, Ranges.SeasonTotal> totals;

    PastSeasons(Leaderboards state, TableSource source) {
        this.state = state;
        this.archive = new SeasonArchive(source);
        this.graces = Grace.ROWS.in(source);
        this.steps = new SeasonSteps(
                state, archive, graces.sortedBy(Grace::untilNanos), new OutsideScan(source.rows(Score.ROWS)));
        this.seasons = source.rows(Season.ROWS);
        this.closed = source.rows(ClosedSeason.ROWS);
        this.ties = Lifecycle.SeasonTie.ROWS.in(source);
        this.totals = Ranges.SeasonTotal.ROWS.in(source);
    }

    /** Begins the grace of a season that has just ended, or else its tally. */
    void begin(Leaderboard ended, Moment moment) {
        long grace = Duration.ofSeconds(state.optionsOf(ended).graceSeconds()).toNanos();
        if (grace == 0) {
            state.winners().begin(ended);
        } else {
            graces.put(new Grace(ended.season(), ended.number(), moment.timeNanos() + grace));
        }
    }

    public Optional<ClosedSeason> closed(long season) {
        return closed.find(Key.of(season));
    }

    /** Whether a season has ended, and its ranks are not final yet. */
    public boolean isInGrace(long season) {
        return graces.contains(season);
    }

    boolean takesLateScores(long season, Moment moment) {
        return graces.find(season)
                .filter(grace -> moment.timeNanos() < grace.untilNanos())
                .isPresent();
    }

    /** Whether a season has begun to leave memory. It has no copies in {@link Ranges} from then on. */
    public boolean isArchived(long season) {
        return archive.find(season).isPresent();
    }

    /** The commands that archive ended seasons without a wait, for tenants that are short of memory. */
    public List<Command<Leaderboards>> evictions(Deadlines deadlines, IntPredicate isShort) {
        return steps.beginnings(deadlines, isShort);
    }

    boolean awaitsArchive(long season) {
        return !isArchived(season) && seasons.contains(Key.of(season));
    }

    /** Whether the ranks of a season are unknown, because its list still has the users of another partition. */
    public boolean isDividing(long season) {
        return archive.find(season).filter(row -> row.stage() == Stage.DIVIDING).isPresent();
    }

    /** The score of a player in the season of {@code board}, in memory or not. Not for events: it may read a file. */
    public Optional<Held> held(Leaderboard board, Player player) {
        return state.score(board, player)
                .map(Score::held)
                .or(() -> archived(board, player).map(score -> score.key().held()));
    }

    /** The texts of that score. */
    public Profile profile(Leaderboard board, Player player) {
        Profile inMemory = state.profiles().of(board, board.member(player));
        return archived(board, player)
                .map(score -> new Profile(inMemory.name(), score.metadata()))
                .orElse(inMemory);
    }

    Optional<ArchivedScore> archived(Leaderboard board, Player player) {
        return archive.find(board.season())
                .filter(season -> season.stage() != Stage.DIVIDING || isOwn(board, player))
                .flatMap(season -> archive.score(season, board.member(player)));
    }

    /** Searches all seasons of a leaderboard, for the events of formats 1 and 2 that name neither user nor season. */
    Optional<ArchivedScore> archived(long leaderboard, Id128 member) {
        List<Season> all = state.numbered(leaderboard)
                .map(row -> state.seasons(row, Integer.MAX_VALUE))
                .orElse(List.of());
        return all.stream()
                .flatMap(season -> archive.find(season.number()).stream())
                .flatMap(season -> archive.score(season, member).stream())
                .findFirst();
    }

    /** Events change only rows in memory, so an outcome that changes an archived score restores it first. */
    public Outcome<Leaderboards> restoring(Leaderboard board, Player player, Outcome<Leaderboards> change) {
        return change instanceof Outcome.Logged<Leaderboards> logged
                ? new SeasonCommand.RestoreScore(board.season(), player)
                        .event(state)
                        .<Outcome<Leaderboards>>map(logged::behind)
                        .orElse(change)
                : change;
    }

    /** The leaderboard of a season, in that season; empty if either is deleted. */
    Optional<Leaderboard> boardOf(ArchivedSeason season) {
        return state.numbered(season.leaderboard())
                .filter(row -> !row.isDeleted() && season.stage() != Stage.DELETED)
                .map(row -> row.in(season.season(), Leaderboard.NEVER));
    }

    /** Moves scores to the end of a list. */
    void move(ArchivedSeason season, List<Id128> members, long sequence) {
        ArchivedSeason longer = season;
        for (Id128 member : members) {
            Score score = state.row(member).orElseThrow();
            longer = archive.append(
                    longer, score, state.userOf(score), state.profiles().metadataOf(member), sequence);
            state.purge(score);
        }
        archive.seasons.put(members.isEmpty() ? season.in(Stage.ARCHIVED) : longer);
    }

    /** Gives an archived score its rows again. */
    void restore(ArchivedSeason season, Player player, ArchivedScore score) {
        Leaderboard board = boardOf(season).orElseThrow();
        state.place(
                board,
                board.member(player),
                Optional.of(score.user()),
                score.key().points(),
                score.key().reachedAt());
        state.profiles().change(board, player, new Profile.Change(Optional.empty(), Optional.of(score.metadata())));
    }

    /** Takes the next scores out of a list after a split, and restores those of this partition's users. */
    void divide(ArchivedSeason season, List<ArchivedScore> scores, List<Id128> gaps, long sequence) {
        gaps.forEach(archive.gapRows::removeIfPresent);
        Leaderboard board = boardOf(season).orElseThrow();
        for (ArchivedScore score : scores) {
            Player player = Player.of(board.tenant(), state.idOf(board), score.user());
            if (!isOwn(board, player)) {
                state.profiles().remove(board, player);
            } else if (!archive.gapRows.contains(board.member(player))) {
                restore(season, player, score);
            }
            archive.gapRows.removeIfPresent(board.member(player));
        }
        int divided = season.divided() + scores.size() + gaps.size();
        archive.seasons.put(
                divided < season.length()
                        ? season.dividedTo(divided)
                        : ArchivedSeason.begin(season.season(), season.leaderboard(), sequence));
    }

    private boolean isOwn(Leaderboard board, Player player) {
        return state.forks.newest().orElseThrow().takes(board.home(player.user()));
    }

    /** Takes a past season with its twin out of its leaderboard, and leaves their rows to {@link SeasonSteps}. */
    void delete(Leaderboard board, long season, Moment moment) {
        graces.removeIfPresent(season);
        Season later = state.season(board.season());
        while (later.before() != season) {
            later = state.season(later.before());
        }
        long first = board.isRanged() ? season - 1 : season;
        seasons.put(new Season(
                later.number(),
                later.ordinal(),
                state.season(first).before(),
                later.beganAtNanos(),
                later.endedAtNanos()));
        if (closed.contains(Key.of(season))) {
            closed.remove(Key.of(season));
        }
        for (long number = first; number <= season; number++) {
            archive.seasons.put(ArchivedSeason.begin(number, board.number(), moment.sequence())
                    .in(Stage.DELETED));
        }
    }

    /** Puts a staged season in the place of the current one, whose members are freed later. Called by events only. */
    public void replace(Leaderboard board, long staged, Moment moment) {
        Season old = state.season(board.season());
        seasons.put(new Season(staged, old.ordinal(), old.before(), old.beganAtNanos(), 0));
        state.leaderboards.put(board.in(staged, board.endsAtNanos()));
        discard(old.number(), moment);
    }

    /** Leaves a season that no leaderboard has to {@link SeasonSteps}. Called by events only. */
    public void discard(long season, Moment moment) {
        archive.seasons.put(ArchivedSeason.begin(season, 0, moment.sequence()).in(Stage.DELETED));
    }

    /** Frees a score or a gap of a deleted season, or a copy with its name. */
    void clear(ArchivedSeason season, Id128 member) {
        state.row(member).ifPresent(state::purge);
        state.profiles().removeName(new Profiles.Holder(season.leaderboard(), member));
        archive.gapRows.removeIfPresent(member);
    }

    /** Frees the last rows of a deleted season. */
    void free(long season, long sequence) {
        archive.seasons.remove(season);
        ties.removeIfPresent(season);
        totals.removeIfPresent(season);
        state.freed.freeSeason(season, sequence);
    }
}

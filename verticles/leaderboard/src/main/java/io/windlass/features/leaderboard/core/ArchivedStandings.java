package io.windlass.features.leaderboard.core;

import static io.windlass.features.leaderboard.core.DraftRanking.search;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.ArchivedScore;
import io.windlass.features.leaderboard.archive.ArchivedSeason;
import io.windlass.features.leaderboard.archive.Gaps;
import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.archive.SeasonArchive;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The ranks of a season that has a list in the archive. They merge that list, without its gaps, with the scores in
 * memory: those that have yet to move, and those that were revoked after they had.
 */
final class ArchivedStandings implements Standings {
    private final Leaderboards state;
    private final LeaderboardView memory;
    private final SeasonArchive archive;
    private final ArchivedSeason season;

    private record KeyedEntry(RankKey key, Entry entry) {}

    ArchivedStandings(Leaderboards state, ArchivedSeason season) {
        this.state = state;
        this.memory = state.view();
        this.archive = state.past.archive;
        this.season = season;
    }

    @Override
    public int size(Leaderboard board) {
        return archive.size(season) + memory.size(board);
    }

    @Override
    public OptionalInt place(Leaderboard board, Id128 member) {
        OptionalInt inMemory = memory.place(board, member);
        if (inMemory.isPresent()) {
            RankKey own = memory.keyAt(board, inMemory.getAsInt());
            return OptionalInt.of(inMemory.getAsInt() + withoutGaps(listed(key -> key.compareTo(own) <= 0)));
        }
        return archive.score(season, member).stream()
                .mapToInt(score -> withoutGaps(score.place())
                        + search(memory.size(board), i -> memory.keyAt(board, i).compareTo(score.key()) < 0))
                .findAny();
    }

    @Override
    public List<Entry> read(Leaderboard board, int from, int limit) {
        List<KeyedEntry> page = page(board, from, limit);
        if (page.isEmpty()) {
            return List.of();
        }
        Points first = page.get(0).key.points();
        int better = switch (tie(board)) {
            case FIRST -> from;
            case SHARED -> from == 0 ? 0 : ahead(board, first, false);
            case DENSE -> from == 0 ? 0 : levelsAhead(board, first);
        };
        return ranked(board, page, from, better + 1L);
    }

    @Override
    public RankKey keyAt(Leaderboard board, int place) {
        return page(board, place, 1).get(0).key;
    }

    @Override
    public int ahead(Leaderboard board, Points points, boolean withTies) {
        return withoutGaps(listedAhead(points, withTies)) + memory.ahead(board, points, withTies);
    }

    @Override
    public List<Entry> among(Leaderboard board, List<Id128> members) {
        List<KeyedEntry> found = RowNotFetchedException.readEach(
                        new LinkedHashSet<>(members),
                        member -> state.score(member)
                                .map(score -> entry(board, score))
                                .or(() -> archive.score(season, member).map(score -> entry(board, score))))
                .stream()
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(KeyedEntry::key))
                .toList();
        return ranked(board, found, 0, 1);
    }

    private List<KeyedEntry> page(Leaderboard board, int from, int limit) {
        if (from >= size(board)) {
            return List.of();
        }
        // Of the members before the page, so many are in memory.
        int least = Math.max(0, from - archive.size(season));
        int passed = least
                + search(
                        Math.min(from, memory.size(board)) - least,
                        i -> memory.keyAt(board, least + i)
                                        .compareTo(present(from - least - i - 1).key())
                                < 0);
        List<KeyedEntry> both = new ArrayList<>(RowNotFetchedException.readEach(
                IntStream.range(from - passed, archive.size(season))
                        .limit(limit)
                        .boxed()
                        .toList(),
                index -> entry(board, present(index))));
        for (Id128 member : memory.members(board.season(), passed, limit)) {
            both.add(entry(board, state.row(member).orElseThrow()));
        }
        return both.stream()
                .sorted(Comparator.comparing(KeyedEntry::key))
                .limit(limit)
                .toList();
    }

    private List<Entry> ranked(Leaderboard board, List<KeyedEntry> sorted, int from, long firstRank) {
        Tie tie = tie(board);
        List<Entry> entries = new ArrayList<>();
        long rank = firstRank;
        for (int i = 0; i < sorted.size(); i++) {
            Entry entry = sorted.get(i).entry;
            if (i > 0
                    && (tie == Tie.FIRST
                            || !entry.points().equals(entries.get(i - 1).points()))) {
                rank = tie == Tie.DENSE ? rank + 1 : from + 1L + i;
            }
            entries.add(entry.ranked(rank));
        }
        return entries;
    }

    /** The number of different points that are better than these. */
    private int levelsAhead(Leaderboard board, Points points) {
        int end = listedAhead(points, false);
        int inList = end == 0 ? 0 : archive.at(season, end - 1).position().level() + 1;
        int ahead = memory.ahead(board, points, false);
        int inMemory =
                ahead == 0 ? 0 : (int) memory.read(board, ahead - 1, 1).get(0).rank();
        int overlap = Math.min(ahead, memory.ahead(board, season.last().key().points(), true));
        List<Points> levels = new ArrayList<>();
        for (int place = 0; place < overlap; ) {
            Points level = memory.keyAt(board, place).points();
            levels.add(level);
            place = memory.ahead(board, level, true);
        }
        List<Boolean> inBoth = RowNotFetchedException.readEach(
                levels, level -> withoutGaps(listedAhead(level, true)) > withoutGaps(listedAhead(level, false)));
        return inList - emptyLevels(end) + inMemory - Collections.frequency(inBoth, true);
    }

    /** The levels before the place {@code end} that have only gaps. */
    private int emptyLevels(int end) {
        int count = 0;
        for (Gaps.Gap gap : archive.gaps.first(season.season(), archive.gaps.before(season.season(), end))) {
            int next = gap.place() + 1;
            if (withoutGaps(next) == withoutGaps(gap.levelStart())
                    && (next == end
                            || next
                                    == (gap.nextLevelStart() >= 0
                                            ? gap.nextLevelStart()
                                            : archive.at(season, next)
                                                    .position()
                                                    .levelStart()))) {
                count++;
            }
        }
        return count;
    }

    private int listedAhead(Points points, boolean withTies) {
        return listed(key -> key.isAhead(points, withTies));
    }

    /** The first place of the list that fails a condition which all before it satisfy. */
    private int listed(Predicate<RankKey> isAhead) {
        return isAhead.test(season.last().key())
                ? season.length()
                : search(
                        season.length(),
                        place -> isAhead.test(archive.at(season, place).key()));
    }

    private int withoutGaps(int places) {
        return places - archive.gaps.before(season.season(), places);
    }

    /** A score of the list, by its index among those that are no gaps. */
    private ArchivedScore present(int index) {
        Gaps gaps = archive.gaps;
        return archive.at(
                season, index + search(gaps.count(season.season()), i -> gaps.place(season.season(), i) - i <= index));
    }

    private Tie tie(Leaderboard board) {
        return state.lifecycle().tie(board, board.season());
    }

    private KeyedEntry entry(Leaderboard board, Score score) {
        return new KeyedEntry(
                RankKey.of(score),
                new Entry(
                        0,
                        state.userOf(score),
                        score.points(),
                        state.profiles().of(board, score.member()),
                        state.decimals(board)));
    }

    private KeyedEntry entry(Leaderboard board, ArchivedScore score) {
        String name = state.profiles().isEmpty()
                ? ""
                : state.profiles()
                        .of(board, board.member(Player.of(board.tenant(), state.idOf(board), score.user())))
                        .name();
        return new KeyedEntry(
                score.key(),
                new Entry(
                        0,
                        score.user(),
                        score.key().points(),
                        new Profile(name, score.metadata()),
                        state.decimals(board)));
    }
}

package io.windlass.features.leaderboard.archive;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.archive.RowSieve;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.table.AgeingLists;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import io.windlass.kernel.table.WordRows;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The scores of past seasons in ageing tables: for each season a list in the order of ranks, and each member's place
 * in it. A score that changes returns to memory and leaves a gap, whose user the files lose later. Reads of scores may
 * throw {@link
 * RowNotFetchedException}.
 */
public final class SeasonArchive {
    private static final RowType<long[]> LISTS = AgeingLists.table("leaderboard-archived-scores");

    /** 0-1 member, mixed with the list | 2 sequence | 3 place. */
    private static final RowType<long[]> PLACES = new WordRows("leaderboard-archived-places", 2, 4, 2);

    private static final int PLACE = 3;

    public static final List<RowType<?>> TABLES = List.of(ArchivedSeason.ROWS, Gaps.Gap.ROWS, LISTS, PLACES);

    public static final Map<String, Function<Cut, RowSieve>> SIEVES = Map.of(LISTS.name(), SeasonArchive::sieve);

    public final Records<Long, ArchivedSeason> seasons;
    public final Records<Id128, Gaps.Gap> gapRows;
    public final Gaps gaps;

    private final SortedRecords<ArchivedSeason> unfinished;
    private final AgeingLists lists;
    private final Rows<long[]> places;
    private long droppedLists;

    public SeasonArchive(TableSource source) {
        this.seasons = ArchivedSeason.ROWS.in(source);
        this.unfinished = seasons.sortedBy(
                row -> row.stage() == ArchivedSeason.Stage.DIVIDING ? Long.MAX_VALUE - row.season() : row.list(),
                row -> row.stage() != ArchivedSeason.Stage.ARCHIVED);
        this.gapRows = Gaps.Gap.ROWS.in(source);
        this.gaps = new Gaps(gapRows);
        this.lists = new AgeingLists(source.rows(LISTS));
        this.places = source.rows(PLACES);
        gapRows.follow(gaps);
        seasons.follow(new RecordFollower<>() {
            @Override
            public void leaves(int row, ArchivedSeason season) {
                droppedLists += season.stage() == ArchivedSeason.Stage.DIVIDING ? 1 : 0;
            }

            @Override
            public void enters(int row, ArchivedSeason season) {
                droppedLists += season.stage() == ArchivedSeason.Stage.DELETED && season.leaderboard() != 0 ? 1 : 0;
            }

            @Override
            public long memoryBytes() {
                return 0;
            }
        });
    }

    /** Rises when a committed event leaves a gap, or ends a list. */
    public long erasures() {
        return gaps.opened() + droppedLists;
    }

    private static RowSieve sieve(Cut cut) {
        Map<Long, Set<Long>> places = new HashMap<>();
        Gaps.Gap.ROWS.forEach(
                cut,
                gap -> places.computeIfAbsent(gap.season(), any -> new HashSet<>())
                        .add((long) gap.place()));
        Map<Id128, Set<Long>> kept = new HashMap<>();
        ArchivedSeason.ROWS.forEach(cut, row -> kept.put(name(row), places.getOrDefault(row.season(), Set.of())));
        return AgeingLists.sieve(kept, ArchivedScore::anonymous);
    }

    /** Without any such seasons it costs no lookup. */
    public Optional<ArchivedSeason> find(long season) {
        return seasons.count() == 0 ? Optional.empty() : seasons.find(season);
    }

    /** Up to {@code limit} committed seasons that wait for work. Those that free memory come first. */
    public List<ArchivedSeason> unfinished(int limit) {
        return unfinished.between(0, Long.MAX_VALUE, limit);
    }

    /** The number of committed scores in a list, without its gaps. */
    public int size(ArchivedSeason season) {
        return season.length() - season.divided() - gaps.count(season.season());
    }

    /** The entry at a place, even if that is a gap. */
    public ArchivedScore at(ArchivedSeason season, int place) {
        return ArchivedScore.read(
                place, lists.find(name(season), place).orElseThrow().bytes());
    }

    /** The score of a member, unless it has left the list. */
    public Optional<ArchivedScore> score(ArchivedSeason season, Id128 member) {
        return gapRows.contains(member)
                ? Optional.empty()
                : places.lookUp(key(season, member))
                        .filter(row -> row[PLACE] >= season.divided())
                        .map(row -> at(season, (int) row[PLACE]));
    }

    /** The gap that a score leaves. */
    public Gaps.Gap gap(ArchivedSeason season, Id128 member, ArchivedScore score) {
        int next = score.place() + 1;
        return new Gaps.Gap(
                member,
                season.season(),
                score.place(),
                score.position().levelStart(),
                next < season.length() ? at(season, next).position().levelStart() : -1);
    }

    /** Appends a score that the list never had, and returns the row that the event must store. */
    public ArchivedSeason append(
            ArchivedSeason season, Score score, String user, List<Profile.Text> metadata, long sequence) {
        ArchivedSeason longer = season.with(RankKey.of(score));
        lists.add(name(season), season.length(), new ArchivedScore(longer.last(), user, metadata).write(), sequence);
        Key key = key(season, score.member());
        places.add(new long[] {key.first(), key.second(), sequence, season.length()});
        return longer;
    }

    private static Id128 name(ArchivedSeason season) {
        return new Id128(season.list(), season.season());
    }

    private static Key key(ArchivedSeason season, Id128 member) {
        return Key.of(new Id128(member.high(), member.low() ^ season.list()));
    }
}

package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.profile.Profiles;
import io.windlass.features.leaderboard.ranking.BySecondPoints;
import io.windlass.features.leaderboard.ranking.RankCount;
import io.windlass.features.leaderboard.ranking.Ranking;
import io.windlass.features.leaderboard.ranking.Rankings;
import io.windlass.features.leaderboard.ranking.RecentGains;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowFollower;
import io.windlass.kernel.table.Rows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Maintains the ranks of a partition's leaderboards from the committed scores. Used on the
 * partition's loop.
 */
public final class LeaderboardView implements RowFollower, Standings {
    private static final int TOP = 10;
    private static final int SCANNED_MAX = 100_000;

    private final Leaderboards state;
    private final Rows<Score> scores;
    private final BySecondPoints order;

    private final Rankings rankings;

    private final Map<Long, Top> tops = new HashMap<>();

    /** Never read; keeps the JIT compiler from eliminating the prefetch loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    /**
     * A member with its rank.
     *
     * @param rank from 1
     * @param user the user's id
     * @param points the score and sub-score
     * @param profile the name and metadata
     * @param decimals those of the score
     */
    public record Entry(
            long rank,
            String user,
            Points points,
            Profile profile,
            @Since(5) int decimals) {
        /** Returns a copy with another rank. */
        public Entry ranked(long other) {
            return new Entry(other, user, points, profile, decimals);
        }

        /** Sorts by points, the best first. The sort is stable. */
        public static List<Entry> sorted(List<Entry> entries, boolean isAscending) {
            Comparator<Entry> order = Comparator.comparing(Entry::points, Points.ORDER);
            return entries.stream()
                    .sorted(isAscending ? order : order.reversed())
                    .toList();
        }

        /** Sorts the entries and assigns shared ranks, starting at 1. */
        public static List<Entry> fromTheTop(List<Entry> entries, boolean isAscending) {
            List<Entry> ranked = new ArrayList<>();
            for (Entry entry : sorted(entries, isAscending)) {
                int before = ranked.size() - 1;
                boolean isLevel = before >= 0 && ranked.get(before).points.equals(entry.points);
                ranked.add(entry.ranked(isLevel ? ranked.get(before).rank : ranked.size() + 1L));
            }
            return ranked;
        }
    }

    /**
     * The cached top entries, valid while the ranking's change count equals {@code changes}.
     *
     * @param message the message shared by all watchers
     */
    public record Top(long changes, Tie tie, List<Entry> entries, Document message) {}

    /** A view of the scores of a partition. */
    LeaderboardView(Leaderboards state, Rows<Score> scores) {
        this.state = state;
        this.scores = scores;
        this.order = new BySecondPoints(scores);
        this.rankings = new Rankings(order);
        scores.follow(this);
    }

    @Override
    public void settled() {
        state.index.settled();
        state.news.settled();
    }

    @Override
    public void leaves(int row, long[] words, int at) {
        if (rankings.remove(row, words, at)) {
            state.index.resized(Score.season(words[at + Score.OWNERS]));
        }
    }

    @Override
    public void enters(int row, long[] words, int at) {
        if (rankings.add(row, words, at)) {
            state.index.resized(Score.season(words[at + Score.OWNERS]));
        }
    }

    @Override
    public void ends(int row, long[] words, int at) {
        leaves(row, words, at);
        long season = Score.season(words[at + Score.OWNERS]);
        ranking(season).renumber(row, RecentGains.NOBODY);
        if (ranking(season).size() == 0) {
            tops.remove(season);
        }
    }

    @Override
    public void moves(int from, int to, long[] words, int at) {
        leaves(from, words, at);
        ranking(Score.season(words[at + Score.OWNERS])).renumber(from, to);
        enters(to, words, at);
    }

    @Override
    public void touch(long[] words, int at) {
        if (Score.isRankedHere(words[at + Score.REACHED_AT])) {
            int season = Score.season(words[at + Score.OWNERS]);
            touched += ranking(season).touch(merit(words, at));
        }
    }

    @Override
    public long memoryBytes() {
        return rankings.memoryBytes();
    }

    @Override
    public int size(Leaderboard leaderboard) {
        return ranking(leaderboard.season()).size();
    }

    @Override
    public OptionalInt place(Leaderboard leaderboard, Id128 member) {
        int row = row(member);
        return row < 0
                ? OptionalInt.empty()
                : OptionalInt.of(ranking(leaderboard.season()).place(merit(row), row));
    }

    /** Returns a member's rank, from 1; empty if the member is not ranked here, or the season is archived. */
    public OptionalLong rank(long leaderboard, Id128 member) {
        int row = row(member);
        if (row < 0) {
            return OptionalLong.empty();
        }

        int season = Score.season(scores.wordAt(row, Score.OWNERS));
        if (state.past.archive.find(season).isPresent()) {
            return OptionalLong.empty();
        }
        Tie tie = state.lifecycle().tie(state.leaderboard(leaderboard), season);
        return OptionalLong.of(ranking(season).rank(tie, merit(row), row));
    }

    /** Adds the member's current rank to {@code answer} if this partition can compute it alone. */
    public Answer ranked(Answer answer, long leaderboard, Id128 member) {
        OptionalLong rank = rank(leaderboard, member);
        if (!(answer instanceof Answer.Accepted accepted)
                || rank.isEmpty()
                || state.leaderboard(leaderboard).rules().isSpread()) {
            return answer;
        }
        return Answer.done(new LeaderboardDocuments.Ranked(accepted.document(), rank.getAsLong()));
    }

    @Override
    public List<Entry> read(Leaderboard leaderboard, int from, int limit) {
        List<Entry> entries = new ArrayList<>();
        ranking(leaderboard.season())
                .read(
                        state.lifecycle().tie(leaderboard, leaderboard.season()),
                        from,
                        limit,
                        (rank, row) -> entries.add(entry(leaderboard, rank, row)));
        return entries;
    }

    /**
     * Adds up to {@code limit} unranked entries whose rows are below {@code end}, the last row
     * first, and returns the next end. Rows only move down, so a scan that goes on to 0 misses no
     * member.
     */
    public long scan(Leaderboard leaderboard, long end, int limit, List<Entry> found) {
        int row = (int) Math.min(end, scores.count());
        for (int last = Math.max(0, row - SCANNED_MAX); row > last && found.size() < limit; ) {
            row--;
            if (Score.season(scores.wordAt(row, Score.OWNERS)) == leaderboard.season()
                    && Score.isRankedHere(scores.wordAt(row, Score.REACHED_AT))) {
                found.add(new Entry(0, user(row), points(row), Profile.NONE, state.decimals(leaderboard)));
            }
        }
        return row;
    }

    @Override
    public RankKey keyAt(Leaderboard leaderboard, int place) {
        return RankKey.of(Score.at(scores, ranking(leaderboard.season()).memberAt(place)));
    }

    /** The number of changes of a leaderboard. */
    public long changes(Leaderboard leaderboard) {
        return ranking(leaderboard.season()).changes();
    }

    /** Returns the top entries, which are cached for all watchers until the ranking changes. */
    public Top top(Leaderboard leaderboard) {
        long changes = changes(leaderboard);
        Top top = tops.get(leaderboard.season());
        if (top == null
                || top.changes != changes
                || top.tie != leaderboard.rules().tie()) {
            List<Entry> entries = read(leaderboard, 0, TOP);
            boolean isSame = top != null && top.entries.equals(entries);
            Document message = isSame ? top.message : LeaderboardDocuments.top(entries);
            top = new Top(changes, leaderboard.rules().tie(), entries, message);
            tops.put(leaderboard.season(), top);
        }
        return top;
    }

    /** The current rank and points of a member. */
    public Optional<Entry> standing(Leaderboard leaderboard, Id128 member) {
        OptionalLong rank = rank(leaderboard.number(), member);
        return rank.isEmpty() ? Optional.empty() : Optional.of(entry(leaderboard, rank.getAsLong(), row(member)));
    }

    /** The number of a season's {@link RecentGains}, which are kept from the first call on. */
    public long rises(Leaderboard leaderboard) {
        return rankings.open(leaderboard.season()).rises().count();
    }

    /**
     * Returns the last user who has risen from below {@code points} to ahead of {@code place}, from gain {@code since}
     * on.
     */
    public Optional<String> overtaker(Leaderboard leaderboard, Points points, int place, long since) {
        Ranking ranking = rankings.open(leaderboard.season());
        RecentGains rises = ranking.rises();
        long score = leaderboard.isAscending() ? ~points.first() : points.first();
        for (long i = rises.count() - 1; i >= rises.oldest(since); i--) {
            int other = rises.member(i);
            boolean wasBehind = other != RecentGains.NOBODY && rises.before(i) < score;
            if (wasBehind && isAhead(ranking, other, place)) {
                return Optional.of(user(other));
            }
        }
        return Optional.empty();
    }

    private boolean isAhead(Ranking ranking, int row, int place) {
        return Score.isRankedHere(scores.wordAt(row, Score.REACHED_AT)) && ranking.place(merit(row), row) < place;
    }

    /** Counts the members with a better score than {@code score}. */
    public int above(Leaderboard leaderboard, long score) {
        return ranking(leaderboard.season()).above(leaderboard.isAscending() ? ~score : score);
    }

    @Override
    public int ahead(Leaderboard leaderboard, Points points, boolean withTies) {
        int low = above(leaderboard, points.first());
        int high = from(leaderboard, points.first());
        while (low < high) {
            int middle = (low + high) >>> 1;
            int sign = Points.ORDER.compare(points(ranking(leaderboard.season()).memberAt(middle)), points);
            if (sign == 0 ? withTies : (sign < 0) == leaderboard.isAscending()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Counts the members with {@code score} or a better one. */
    public int from(Leaderboard leaderboard, long score) {
        long merit = leaderboard.isAscending() ? ~score : score;
        return merit == Long.MIN_VALUE
                ? size(leaderboard)
                : ranking(leaderboard.season()).above(merit - 1);
    }

    /** The keys of up to {@code limit} members that are ranked here, starting at index {@code from}. */
    List<Id128> members(long season, int from, int limit) {
        List<Id128> members = new ArrayList<>();
        ranking(season).read(Tie.FIRST, from, limit, (rank, row) -> members.add(member(row)));
        return members;
    }

    @Override
    public List<Entry> among(Leaderboard leaderboard, List<Id128> members) {
        Ranking all = ranking(leaderboard.season());
        List<Integer> rows = members.stream()
                .map(this::row)
                .filter(row -> row >= 0)
                .distinct()
                .sorted(Comparator.comparingInt(row -> all.place(merit(row), row)))
                .toList();
        RankCount ranks = new RankCount(state.lifecycle().tie(leaderboard, leaderboard.season()), order, 0, 1);
        List<Entry> entries = new ArrayList<>();
        for (int row : rows) {
            entries.add(entry(leaderboard, entries.isEmpty() ? ranks.first(row) : ranks.next(row), row));
        }
        return entries;
    }

    /** Returns a member's row number, or -1 if the member is not ranked here. */
    private int row(Id128 member) {
        int row = scores.numberOf(Key.of(member));
        return row >= 0 && Score.isRankedHere(scores.wordAt(row, Score.REACHED_AT)) ? row : -1;
    }

    private Entry entry(Leaderboard leaderboard, long rank, int row) {
        Profiles profiles = state.profiles();
        return new Entry(
                rank,
                user(row),
                points(row),
                profiles.isEmpty() ? Profile.NONE : profiles.of(leaderboard, member(row)),
                state.decimals(leaderboard));
    }

    Id128 member(int row) {
        return new Id128(scores.wordAt(row, 0), scores.wordAt(row, 1));
    }

    /** The number by which the rank trees sort a row. */
    private long merit(int row) {
        return Score.merit(scores.wordAt(row, Score.FIRST), scores.wordAt(row, Score.REACHED_AT));
    }

    private static long merit(long[] words, int at) {
        return Score.merit(words[at + Score.FIRST], words[at + Score.REACHED_AT]);
    }

    private Points points(int row) {
        return new Points(scores.wordAt(row, Score.FIRST), scores.wordAt(row, Score.SECOND));
    }

    private String user(int row) {
        return state.text(Score.userReference(scores.wordAt(row, Score.OWNERS)));
    }

    /** Up to {@code limit} scores of a season in their order, behind a key that need not exist any more. */
    public List<Score> after(long season, Optional<RankKey> last, int limit) {
        Leaderboard board = DropEmptyKeys.EMPTY.in(season, Leaderboard.NEVER);
        int from = last.map(key -> placeAfter(board, key)).orElse(0);
        List<Score> rows = new ArrayList<>();
        ranking(season).read(Tie.FIRST, from, limit, (rank, row) -> rows.add(Score.at(scores, row)));
        return rows;
    }

    public Ranking ranking(long season) {
        return rankings.find(season);
    }

    /** Frees the ranks of a season if it has no members in memory. */
    void release(long season) {
        rankings.release(season);
        tops.remove(season);
    }
}

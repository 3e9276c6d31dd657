package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.ranking.Ranking;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.table.Rehearsal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** The order of a season in a draft: its committed members, less the old and plus the new rows of the changed ones. */
final class DraftRanking {
    /** The order of {@link LeaderboardView}. */
    private static final Comparator<Score> ORDER = Comparator.comparing(RankKey::of);

    private final Leaderboards draft;
    private final Leaderboards committed;
    private final Ranking ranking;
    private final Rehearsal tables;
    private final Map<Id128, Optional<Score>> changed = new HashMap<>();
    private final SortedScores left = new SortedScores();
    private final SortedScores entered = new SortedScores();

    DraftRanking(Leaderboards draft, Leaderboards committed, long season, Rehearsal tables) {
        this.draft = draft;
        this.committed = committed;
        this.ranking = committed.view().ranking(season);
        this.tables = tables;
    }

    /** Takes the newest row of a member, whose committed row is {@code before}. */
    void change(Id128 member, Optional<Score> before, Optional<Score> after) {
        if (changed.containsKey(member)) {
            changed.get(member).ifPresent(entered::remove);
        } else {
            before.ifPresent(left.unsorted::add);
        }
        changed.put(member, after);
        after.ifPresent(entered.unsorted::add);
    }

    boolean isChanged() {
        return !changed.isEmpty();
    }

    int size() {
        return ranking.size() - left.size() + entered.size();
    }

    /** The number of members that rank before {@code row}. */
    int place(Score row) {
        return count(other -> ORDER.compare(other, row) < 0);
    }

    /** Counts the members that satisfy a condition which holds from the first place up to some other. */
    int count(Predicate<Score> isAhead) {
        return search(ranking.size(), i -> isAhead.test(committedAt(i))) - left.count(isAhead) + entered.count(isAhead);
    }

    /** Up to {@code limit} entries without ranks and profiles, from the index {@code from} on. */
    List<LeaderboardView.Entry> read(int from, int limit, int decimals) {
        int count = Math.max(0, Math.min(limit, size() - from));
        tables.spend((long) count * Rehearsal.ROW_WORK);
        // A member's place differs from its committed one by at most the number of changes.
        int lowest = Math.min(ranking.size(), Math.max(0, from - entered.size()));
        int old = lowest
                + search(
                        Math.min(ranking.size(), from + left.size() + 1) - lowest,
                        i -> placeOfCommitted(lowest + i) <= from);
        if (old > 0 && placeOfCommitted(old - 1) == from) {
            old--;
        }
        int fresh = entered.count(row -> place(row) < from);
        List<LeaderboardView.Entry> entries = new ArrayList<>();
        while (entries.size() < count) {
            Optional<Score> next = old < ranking.size() ? Optional.of(committedAt(old)) : Optional.empty();
            if (fresh < entered.size() && (next.isEmpty() || ORDER.compare(entered.rows.get(fresh), next.get()) < 0)) {
                entries.add(entry(entered.rows.get(fresh++), decimals));
            } else {
                old++;
                next.filter(row -> !changed.containsKey(row.member()))
                        .map(row -> entry(row, decimals))
                        .ifPresent(entries::add);
            }
        }
        return entries;
    }

    private int placeOfCommitted(int place) {
        Score row = committedAt(place);
        Predicate<Score> isAhead = other -> ORDER.compare(other, row) < 0;
        return place - left.count(isAhead) + entered.count(isAhead);
    }

    private LeaderboardView.Entry entry(Score row, int decimals) {
        return new LeaderboardView.Entry(0, draft.userOf(row), row.points(), Profile.NONE, decimals);
    }

    private Score committedAt(int place) {
        tables.spend(1);
        return committed.row(committed.view().member(ranking.memberAt(place))).orElseThrow();
    }

    /** The first index below {@code size} that fails a condition which all lower ones satisfy. */
    static int search(int size, IntPredicate holds) {
        int low = 0;
        for (int high = size; low < high; ) {
            int middle = (low + high) >>> 1;
            if (holds.test(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Rows that are sorted only when places are asked for. */
    private static final class SortedScores {
        private final List<Score> rows = new ArrayList<>();
        private final Set<Score> unsorted = new HashSet<>();

        int size() {
            return rows.size() + unsorted.size();
        }

        void remove(Score row) {
            if (!unsorted.remove(row)) {
                rows.remove(Collections.binarySearch(rows, row, ORDER));
            }
        }

        int count(Predicate<Score> isAhead) {
            if (!unsorted.isEmpty()) {
                unsorted.stream()
                        .sorted(ORDER)
                        .forEach(row -> rows.add(~Collections.binarySearch(rows, row, ORDER), row));
                unsorted.clear();
            }
            return search(rows.size(), i -> isAhead.test(rows.get(i)));
        }
    }
}

package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.List;
import java.util.OptionalInt;

/** The committed ranks of a season. A read may throw {@link RowNotFetchedException} once the season has ended. */
public interface Standings {
    /** The number of members, including externally ranked ones. */
    int size(Leaderboard leaderboard);

    /** Returns a member's zero-based index; empty if the member is not ranked here. */
    OptionalInt place(Leaderboard leaderboard, Id128 member);

    /** Returns up to {@code limit} entries, starting at index {@code from}. */
    List<Entry> read(Leaderboard leaderboard, int from, int limit);

    /** The key of the member at a place. */
    RankKey keyAt(Leaderboard leaderboard, int place);

    /** The first place whose member ranks behind {@code key}. */
    default int placeAfter(Leaderboard leaderboard, RankKey key) {
        return DraftRanking.search(
                size(leaderboard), place -> keyAt(leaderboard, place).compareTo(key) <= 0);
    }

    /** Counts the members with better points, and with equal ones if {@code withTies}. */
    int ahead(Leaderboard leaderboard, Points points, boolean withTies);

    /** Returns the entries of {@code members}, ranked relative to each other. */
    List<Entry> among(Leaderboard leaderboard, List<Id128> members);

    /** See {@link RankKey#numbers}. */
    default List<Long> sortKey(Leaderboard leaderboard, long partition, int place) {
        List<Long> key = keyAt(leaderboard, place).numbers(leaderboard.season(), partition);
        return leaderboard.isRanged() || leaderboard.isTwin() ? Ranges.sortKey(key) : key;
    }

    /** Returns the entry at {@code place} and up to {@code each} entries on either side. */
    default List<Entry> around(Leaderboard leaderboard, int place, int each) {
        int from = Math.max(0, place - each);
        return read(leaderboard, from, place - from + 1 + each);
    }
}

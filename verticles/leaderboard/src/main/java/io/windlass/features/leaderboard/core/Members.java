package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.kernel.rule.Moment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The members of a leaderboard. As in Redis, a missing leaderboard reads as an empty one, and the
 * highest score has index 0 even where the lowest wins.
 *
 * @param state the committed rows, or a draft
 * @param leaderboard the leaderboard, if it exists
 */
public record Members(Leaderboards state, Optional<Leaderboard> leaderboard) {
    /** The members under a Redis key: none if the key has expired or is a hash. */
    public static Members of(Leaderboards state, Id128 name, Moment now) {
        Optional<KeyRow> row = state.keys().find(name);
        boolean isHidden = row.isPresent() && row.get().isHash() != row.get().hasExpired(now);
        return new Members(state, isHidden ? Optional.empty() : state.find(name));
    }

    /** Whether this partition has and ranks all members. */
    public boolean isRankedHere() {
        return leaderboard.isEmpty() || leaderboard.get().rules().isRankedHere();
    }

    public int size() {
        return isDraft() ? draft().size() : leaderboard.map(state.view()::size).orElse(0);
    }

    public int decimals() {
        return leaderboard.isPresent() ? state.decimals(leaderboard.get()) : 0;
    }

    private boolean isDraft() {
        return leaderboard.isPresent() && state.drafts().isDraft();
    }

    private DraftRanking draft() {
        return state.drafts().ranking(leaderboard.orElseThrow());
    }

    /** Whether the leaderboard was opened or changed with the right to operate, which removals then need too. */
    public boolean isOwned() {
        return leaderboard
                .filter(row -> row.isClaimed()
                        || !state.lifecycle().isPlain(row)
                        || !state.lifecycle().zoneOf(row).equals(Cron.UTC))
                .isPresent();
    }

    /** A token for the {@code WATCH} of format 3 that changes whenever the members do. */
    public String version() {
        return leaderboard
                .filter(there -> state.view().changes(there) > 0)
                .map(there -> there.season() + ":" + state.view().changes(there))
                .orElse("none");
    }

    /** A player's zero-based index, highest score first. */
    public OptionalInt place(Id128 player) {
        OptionalInt place =
                leaderboard.isEmpty() ? OptionalInt.empty() : placeByRank(member(leaderboard.get(), player));
        return place.isPresent() && isAscending() ? OptionalInt.of(size() - 1 - place.getAsInt()) : place;
    }

    private OptionalInt placeByRank(Id128 member) {
        return isDraft()
                ? state.score(member).stream().mapToInt(draft()::place).findAny()
                : state.view().place(leaderboard.orElseThrow(), member);
    }

    private List<Entry> readByRank(int from, int count) {
        return isDraft()
                ? draft().read(from, count, decimals())
                : leaderboard
                        .map(there -> state.view().read(there, from, count))
                        .orElse(List.of());
    }

    private boolean isAscending() {
        return leaderboard.isPresent() && leaderboard.get().isAscending();
    }

    /** A player's score, if any. */
    public Optional<Long> score(Id128 player) {
        return leaderboard
                .flatMap(there -> state.score(member(there, player)))
                .map(row -> row.points().first());
    }

    /** Whether an entry of the leaderboard with the key {@code name} has a sub-score, a name or metadata. */
    public boolean hasMoreThanScore(Id128 name, Entry entry) {
        Leaderboard row = leaderboard.orElseThrow();
        return entry.points().second() != 0
                || (!state.profiles().isEmpty()
                        && !state.profiles()
                                .of(row, member(row, BoardKeys.member(name, entry.user())))
                                .equals(Profile.NONE));
    }

    private static Id128 member(Leaderboard leaderboard, Id128 player) {
        return Leaderboard.member(player, leaderboard.season());
    }

    /** Counts the members with a higher score than {@code score}. */
    public int above(long score) {
        if (isDraft()) {
            return isAscending()
                    ? size() - draft().count(row -> row.points().first() <= score)
                    : draft().count(row -> row.points().first() > score);
        }
        return leaderboard
                .map(there -> there.isAscending()
                        ? size() - state.view().from(there, score)
                        : state.view().above(there, score))
                .orElse(0);
    }

    /** Counts the members with {@code score} or a higher one. */
    public int from(long score) {
        return score == Long.MIN_VALUE ? size() : above(score - 1);
    }

    /** Returns up to {@code count} entries, starting at index {@code from}. */
    public List<Entry> read(int from, int count) {
        if (!isAscending()) {
            return readByRank(from, count);
        }
        int end = Math.max(0, size() - from);
        int start = Math.max(0, end - count);
        List<Entry> entries = new ArrayList<>(readByRank(start, end - start));
        Collections.reverse(entries);
        return entries;
    }

    /** The greatest absolute value of a score; 0 without members. */
    public BigDecimal magnitude() {
        return Stream.of(0, Math.max(0, size() - 1))
                .flatMap(place -> read(place, 1).stream())
                .map(entry ->
                        BigDecimal.valueOf(entry.points().first(), decimals()).abs())
                .reduce(BigDecimal.ZERO, BigDecimal::max);
    }

    /** Returns the entry at {@code place} and up to {@code each} entries on either side. */
    public List<Entry> around(int place, int each) {
        int from = Math.max(0, place - each);
        return read(from, place - from + 1 + each);
    }
}

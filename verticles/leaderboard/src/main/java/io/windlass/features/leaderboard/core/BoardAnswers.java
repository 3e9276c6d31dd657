package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardMarks;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.season.Season;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.UserSettings;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** The answers about leaderboards as a whole and their seasons. */
public final class BoardAnswers {
    public static final String TIME = "2026-11-22T09:00:00.000000001Z";

    private BoardAnswers() {}

    /** Whether the highest or the lowest score wins. */
    public enum Order implements StoredCode {
        @Code(1)
        DESC,
        @Code(2)
        ASC
    }

    /** The way in which the members of a leaderboard are divided. */
    public enum Partitioning implements StoredCode {
        @Code(1)
        SINGLE,
        @Code(2)
        HASH,
        @Code(3)
        RANGE;

        static Partitioning of(Leaderboard row) {
            if (row.isRanged()) {
                return RANGE;
            }
            return row.rules().isSpread() ? HASH : SINGLE;
        }
    }

    /** The engine that computes the ranks. */
    public enum Backend implements StoredCode {
        @Code(1)
        EMBEDDED,
        @Code(2)
        REDIS
    }

    /** The settings of a leaderboard. */
    public record Settings(
            @Property(example = "chess") String id,
            @Property Operator operator,
            @Property Tie tie,

            @Property(example = "0 0 1 * *", max = LeaderboardFields.RESET_CHARS_MAX)
            Optional<String> reset,

            @Property(example = TIME) long openedAtNanos,
            @Property Order order,
            @Property(example = "UTC") String timeZone,
            @Property Partitioning partition,
            @Property Backend backend,

            @Property(example = "100", omitted = true, min = Long.MIN_VALUE)
            Optional<List<Long>> ranges,

            @Property(example = "2", omitted = true) Optional<Integer> decimals,
            @Property(example = "600", omitted = true) Optional<Integer> graceSeconds,
            @Property(omitted = true) Optional<Boolean> membersAreUsers,
            @Property(omitted = true) Optional<Boolean> readableByTokens)
            implements RecordDocument {
        public static Settings of(Leaderboards state, Leaderboard row) {
            BoardOptions options = state.optionsOf(row);
            long point = BigDecimal.TEN.pow(options.decimals()).longValue();
            return new Settings(
                    state.idOf(row),
                    row.rules().operator(),
                    row.rules().tie(),
                    Optional.of(state.resetOf(row)).filter(reset -> !reset.isEmpty()),
                    row.openedAtNanos(),
                    row.isAscending() ? Order.ASC : Order.DESC,
                    state.lifecycle().zoneOf(row),
                    Partitioning.of(row),
                    row.rules().isOutside() ? Backend.REDIS : Backend.EMBEDDED,
                    state.ranges
                            .division(row)
                            .map(ranges -> ranges.bounds().stream()
                                    .map(units -> units / point)
                                    .toList()),
                    Optional.of(options.decimals()).filter(count -> count > 0),
                    Optional.of(options.graceSeconds()).filter(seconds -> seconds > 0),
                    state.marksOf(row).membersAreUsers(),
                    state.marksOf(row).readableByTokens());
        }
    }

    /** A season that has ended. */
    public record Ended(
            @Property(example = "chess") String id,
            @Property(example = "1", min = 1) long season,
            @Property(example = TIME) long beganAtNanos,
            @Property(example = TIME) long endedAtNanos)
            implements RecordDocument {
        static Ended of(String id, Season season) {
            return new Ended(id, season.ordinal(), season.beganAtNanos(), season.endedAtNanos());
        }
    }

    /** A season that was deleted. */
    public record DeletedSeason(
            @Property(example = "chess") String id,
            @Property(example = "1", min = 1) long season) implements RecordDocument {}

    record ListedSeason(
            @Property(example = "1", min = 1) long season,
            @Property(example = "2") long total,
            @Property(example = TIME) long beganAtNanos,
            @Property(example = TIME) Optional<Long> endedAtNanos) {}

    /** A page of seasons, newest first. */
    public record Seasons(
            @Property(example = "chess") String id,
            @Property(max = LeaderboardFields.LIMIT_MAX) List<ListedSeason> seasons,
            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {
        /** {@code page} has one more than {@code limit} seasons if another page follows. */
        public static Seasons of(String id, List<Season> page, int limit, ToIntFunction<Season> total) {
            List<ListedSeason> listed = page.stream()
                    .limit(limit)
                    .map(season -> new ListedSeason(
                            season.ordinal(),
                            total.applyAsInt(season),
                            season.beganAtNanos(),
                            Optional.of(season.endedAtNanos()).filter(end -> end != 0)))
                    .toList();
            return new Seasons(
                    id, listed, page.stream().skip(limit).findFirst().map(next -> Integer.toString(next.ordinal())));
        }
    }

    /** Like {@link #readSeason}, but refuses a token that must not read the leaderboard. */
    public static Finding<Leaderboards> readAs(
            Request request,
            Leaderboards state,
            Optional<Long> ordinal,
            Function<Leaderboard, Finding<Leaderboards>> query) {
        Id128 name = SpreadNames.name(request);
        return isHidden(state, name, UserSettings.ofToken(request))
                ? new Finding.Found<>(BoardMarks.UNREADABLE)
                : readSeason(state, name, ordinal, query);
    }

    /** See {@link BoardMarks#hideFrom}. */
    public static boolean isHidden(Leaderboards state, Id128 name, Optional<UserSettings> token) {
        return token.isPresent()
                && state.find(name)
                        .filter(row -> state.marksOf(row).hideFrom(token))
                        .isPresent();
    }

    /** Runs a query on a season, by default the current one; refuses if it or the leaderboard is missing. */
    public static Finding<Leaderboards> readSeason(
            Leaderboards state,
            Id128 name,
            Optional<Long> ordinal,
            Function<Leaderboard, Finding<Leaderboards>> query) {
        Optional<Leaderboard> current = state.find(name);
        LeaderboardRejection missing =
                current.isEmpty() ? LeaderboardRejection.LEADERBOARD_NOT_FOUND : LeaderboardRejection.SEASON_NOT_FOUND;
        return current.flatMap(row -> state.inSeason(row, ordinal))
                .map(query)
                .orElseGet(() -> new Finding.Found<>(Answer.rejected(missing)));
    }
}

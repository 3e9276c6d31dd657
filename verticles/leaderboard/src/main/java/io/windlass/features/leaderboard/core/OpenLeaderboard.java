package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.BoardOptions;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Leaderboard.Rules;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Opens a leaderboard under an id of the client's choice.
 *
 * @param tenant the owning tenant
 * @param rules the scoring and ranking rules
 * @param spread its number among the changes of spread leaderboards, {@link #NEXT}, or 0 if it is
 *     not spread. The lowest partition assigns these numbers and the others copy them.
 * @param id the leaderboard id
 * @param reset the cron expression for resets; empty for never
 */
@Message(value = 0x0201, format = 1)
public record OpenLeaderboard(int tenant, Rules rules, long spread, String id, String reset)
        implements LeaderboardCommand, AddsRows {
    /** The value of {@code spread} that requests the next free number. */
    public static final long NEXT = -1;

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        Outcome<Leaderboards> outcome =
                decide(state, false, Cron.UTC, List.of(), BoardOptions.NONE, LeaderboardOpened::new);
        if (!rules.isRankedHere()) {
            return outcome;
        }
        Optional<Answer> existing = outcome instanceof Outcome.Answered<Leaderboards> answered
                ? Optional.of(answered.answer())
                : Optional.empty();
        boolean isClaim = existing.isEmpty()
                || (existing.get() instanceof Answer.Accepted
                        && !new Members(state, state.find(BoardKeys.name(tenant, id))).isOwned());
        return isClaim
                ? new Outcome.Logged<>(
                        List.of(new LeaderboardClaimed(this)), List.of(new LeaderboardOpened(this)), existing)
                : outcome;
    }

    /** Decides with the settings that later formats added; {@code event} takes the numbered command. */
    Outcome<Leaderboards> decide(
            Leaderboards state,
            boolean isAscending,
            String zone,
            List<Long> bounds,
            BoardOptions options,
            Function<OpenLeaderboard, Event<Leaderboards>> event) {
        Optional<Outcome<Leaderboards>> outOfTurn = state.lifecycle().outOfTurn(spread);
        if (outOfTurn.isPresent()) {
            return outOfTurn.get();
        }
        Optional<Leaderboard> existing = state.find(BoardKeys.name(tenant, id));
        long next = state.lifecycle().spreadCount() + 1;
        // A single-partition leaderboard opened while this command was in flight becomes spread.
        boolean isOvertaken =
                spread > 0 && existing.isPresent() && !existing.get().rules().isSpread();
        if (existing.isPresent() && !isOvertaken) {
            Differences differs = differences(state, existing.get(), isAscending, zone, bounds, options);
            return differs.isEmpty()
                    ? Outcome.answered(Answer.done(BoardAnswers.Settings.of(state, existing.get())))
                    : Outcome.answered(
                            Answer.rejected(LeaderboardRejection.LEADERBOARD_EXISTS_DIFFERENT, differs::write));
        }
        if (spread == 0
                && state.keys()
                        .find(BoardKeys.name(tenant, id))
                        .filter(KeyRow::isHash)
                        .isPresent()) {
            return Outcome.refused(KeyRejection.WRONG_TYPE);
        }
        return state.hasRoomForSeason(!bounds.isEmpty())
                ? Outcome.logged(event.apply(spread == NEXT ? numbered(next) : this))
                : Outcome.refused(LeaderboardRejection.LEADERBOARDS_EXHAUSTED);
    }

    /** Returns the fields in which {@code existing} differs from this request. */
    public Differences differences(
            Leaderboards state,
            Leaderboard existing,
            boolean isAscending,
            String zone,
            List<Long> bounds,
            BoardOptions options) {
        Rules other = existing.rules();
        return new Differences()
                .compare("operator", rules.operator(), other.operator())
                .compare("tie", rules.tie(), other.tie())
                .compare("reset", Cron.numbered(reset), Cron.numbered(state.resetOf(existing)))
                .compare("partition", rules.isSpread(), other.isSpread())
                .compare(
                        "ranges",
                        bounds,
                        state.ranges
                                .division(existing)
                                .map(Ranges.Division::bounds)
                                .orElse(List.of()))
                .compare("backend", rules.isOutside(), other.isOutside())
                .compare("order", isAscending, existing.isAscending())
                .compare("time_zone", zone, state.lifecycle().zoneOf(existing))
                .compare("decimals", options.decimals(), state.decimals(existing))
                .compare(
                        "grace_seconds",
                        options.graceSeconds(),
                        state.optionsOf(existing).graceSeconds());
    }

    OpenLeaderboard numbered(long number) {
        return new OpenLeaderboard(tenant, rules, number, id, reset);
    }
}

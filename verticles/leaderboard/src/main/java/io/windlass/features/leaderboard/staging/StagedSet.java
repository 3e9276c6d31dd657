package io.windlass.features.leaderboard.staging;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * The row of a sorted set that is being built.
 *
 * @param season the number of the season that has its members, and no leaderboard yet
 * @param filledAt the sequence of its newest step, at which its scores count as reached
 * @param untilNanos the time at which it is discarded, unless a step comes first
 * @param problem the reason why the formula has no result
 * @param ordinal that of the last score that a step has copied with the order of its ties; else 0
 */
public record StagedSet(
        long season,
        Formula formula,
        long filledAt,
        long untilNanos,
        Optional<String> problem,
        @Since(6) int ordinal) {
    public static final int FORMAT = 5;

    static final RecordTable<Long, StagedSet> ROWS =
            RecordTable.of("leaderboard-staged-sets", Long.class, StagedSet.class);

    private static final long LEASE_NANOS = 60_000_000_000L;

    /** The key of a user in this set, which is also the key in its destination later. */
    public Id128 member(String user) {
        return Leaderboard.member(BoardKeys.member(BoardKeys.name(formula.tenant(), formula.key()), user), season);
    }

    StagedSet renewed(Moment step) {
        return new StagedSet(season, formula, step.sequence(), step.timeNanos() + LEASE_NANOS, problem, ordinal);
    }

    StagedSet failed(String why) {
        return new StagedSet(season, formula, filledAt, untilNanos, Optional.of(why), ordinal);
    }

    StagedSet after(int last) {
        return new StagedSet(season, formula, filledAt, untilNanos, problem, last);
    }
}

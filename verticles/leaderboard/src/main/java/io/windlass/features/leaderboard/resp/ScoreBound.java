package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Members;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * One bound of a score range. A bound may be fractional, infinite or exclusive, so it is normalised
 * to integer thresholds. An empty threshold lies below all scores.
 *
 * @param asLeast as a lower bound, includes the scores above this threshold
 * @param asMost as an upper bound, excludes the scores above this threshold
 */
record ScoreBound(Optional<Long> asLeast, Optional<Long> asMost) {
    private static final BigDecimal MIN = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    /** Below all scores. */
    static final ScoreBound LOWEST = new ScoreBound(Optional.empty(), Optional.empty());

    /** Above all scores. */
    static final ScoreBound HIGHEST = between(Long.MAX_VALUE);

    /** An integer bound, exclusive if {@code isLeftOut}. */
    static ScoreBound of(long score, boolean isLeftOut) {
        Optional<Long> below = Optional.of(score).filter(one -> one > Long.MIN_VALUE);
        Optional<Long> before = below.map(one -> one - 1);
        Optional<Long> same = Optional.of(score);
        return isLeftOut ? new ScoreBound(same, before) : new ScoreBound(before, same);
    }

    /** A decimal bound, exclusive if {@code isLeftOut}. */
    static ScoreBound of(BigDecimal number, boolean isLeftOut) {
        if (number.compareTo(MIN) < 0) {
            return LOWEST;
        }
        if (number.compareTo(MAX) > 0) {
            return HIGHEST;
        }
        // Rounding a tiny fraction such as 1e-999999 would compute a huge power of ten.
        boolean isTiny = number.signum() != 0 && number.precision() <= number.scale();
        long floor = isTiny
                ? Math.min(0, number.signum())
                : number.setScale(0, RoundingMode.FLOOR).longValueExact();
        boolean isWhole = !isTiny && number.compareTo(BigDecimal.valueOf(floor)) == 0;
        return isWhole ? of(floor, isLeftOut) : between(floor);
    }

    /** A bound strictly between {@code score} and {@code score + 1}. */
    private static ScoreBound between(long score) {
        return new ScoreBound(Optional.of(score), Optional.of(score));
    }

    /** Counts the members that satisfy this bound as a lower bound. */
    int from(Members members) {
        return asLeast.map(members::above).orElseGet(members::size);
    }

    /** Counts the members that exceed this bound as an upper bound. */
    int above(Members members) {
        return asMost.map(members::above).orElseGet(members::size);
    }
}

package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Members;
import io.windlass.kernel.record.Since;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * One bound of a score range. A bound may be fractional, infinite or exclusive, so it is normalised
 * to integer thresholds. An empty threshold lies below all scores.
 *
 * @param asLeast as a lower bound, includes the scores above this threshold
 * @param asMost as an upper bound, excludes the scores above this threshold
 * @param number the bound as the client wrote it, for a leaderboard with decimals; empty if it is infinite
 */
record ScoreBound(
        Optional<Long> asLeast,
        Optional<Long> asMost,
        @Since(5) Optional<BigDecimal> number,
        @Since(5) boolean isLeftOut) {
    private static final BigDecimal MIN = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    /** Below all scores. */
    static final ScoreBound LOWEST = new ScoreBound(Optional.empty(), Optional.empty());

    /** Above all scores. */
    static final ScoreBound HIGHEST = between(Long.MAX_VALUE);

    private ScoreBound(Optional<Long> asLeast, Optional<Long> asMost) {
        this(asLeast, asMost, Optional.empty(), false);
    }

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
        ScoreBound whole = isWhole ? of(floor, isLeftOut) : between(floor);
        return new ScoreBound(whole.asLeast, whole.asMost, Optional.of(number), isLeftOut);
    }

    /** A bound strictly between {@code score} and {@code score + 1}. */
    private static ScoreBound between(long score) {
        return new ScoreBound(Optional.of(score), Optional.of(score));
    }

    /** Counts the members that satisfy this bound as a lower bound. */
    int from(Members members) {
        return inUnitsOf(members).asLeast.map(members::above).orElseGet(members::size);
    }

    /** Counts the members that exceed this bound as an upper bound. */
    int above(Members members) {
        return inUnitsOf(members).asMost.map(members::above).orElseGet(members::size);
    }

    private ScoreBound inUnitsOf(Members members) {
        return number.filter(one -> members.decimals() > 0 && one.signum() != 0)
                .map(one -> of(one.scaleByPowerOfTen(members.decimals()), isLeftOut))
                .orElse(this);
    }
}

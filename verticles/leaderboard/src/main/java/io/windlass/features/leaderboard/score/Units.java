package io.windlass.features.leaderboard.score;

import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** A score is stored as a count of units: with two decimals, 61.25 is 6125. */
public final class Units {
    public static final int DECIMALS_MAX = 9;

    private Units() {}

    /** The units of a number; empty if it has more decimals, or they exceed 64 bits. */
    public static Optional<Long> of(BigDecimal number, int decimals) {
        try {
            return Optional.of(number.scaleByPowerOfTen(decimals).longValueExact());
        } catch (ArithmeticException inexact) {
            return Optional.empty();
        }
    }

    /** The fewest decimals that hold a number; empty if no leaderboard can hold it. */
    public static OptionalInt decimalsOf(BigDecimal number) {
        return IntStream.rangeClosed(0, DECIMALS_MAX)
                .filter(decimals -> of(number, decimals).isPresent())
                .findFirst();
    }

    /** The decimals that a number needs, or else all that a leaderboard can have. */
    public static int needed(BigDecimal number) {
        return Math.max(0, Math.min(DECIMALS_MAX, number.stripTrailingZeros().scale()));
    }

    /** The most decimals from {@code least} to {@code most} with which numbers up to {@code bound} fit. */
    public static int mostFor(BigDecimal bound, int least, int most) {
        int decimals = most;
        while (decimals > least
                && of(bound.setScale(0, RoundingMode.UP), decimals).isEmpty()) {
            decimals--;
        }
        return decimals;
    }

    /** The reason why a number has no units. */
    public static String misfit(BigDecimal number, int decimals) {
        return misfit(number.stripTrailingZeros().toPlainString(), decimals);
    }

    public static String misfit(String number, int decimals) {
        return "score " + number
                + (decimals == 0
                        ? " is not a 64-bit integer"
                        : " does not fit into 64 bits with " + decimals + " decimals");
    }

    /** The refusal of a score that Redis would take, and a key cannot hold. */
    public static Malformed refusal(String detail) {
        return new Malformed(FieldType.INVALID_FIELD, "score", detail);
    }

    public static void write(DocumentWriter out, String name, long units, int decimals) {
        if (decimals == 0) {
            out.number(name, units);
        } else {
            out.decimal(name, units, decimals);
        }
    }
}

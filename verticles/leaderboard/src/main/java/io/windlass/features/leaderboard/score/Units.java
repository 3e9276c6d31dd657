package io.windlass.features.leaderboard.score;

import io.windlass.kernel.answer.DocumentWriter;
import java.math.BigDecimal;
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

    public static void write(DocumentWriter out, String name, long units, int decimals) {
        if (decimals == 0) {
            out.number(name, units);
        } else {
            out.decimal(name, units, decimals);
        }
    }
}

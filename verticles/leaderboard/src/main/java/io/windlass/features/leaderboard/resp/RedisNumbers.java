package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.score.Units;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.Optional;

/** Parses numbers as Redis clients write them: {@code 120}, {@code 120.0}, {@code 1e+17}. */
final class RedisNumbers {
    /** Limits the input length, because parsing a decimal takes quadratic time. */
    private static final int DIGITS_MAX = 64;

    private static final int DOUBLE_DIGITS = 17;
    private static final MathContext EXACT_IN_DOUBLE = new MathContext(15);

    private RedisNumbers() {}

    /** Parses a 64-bit integer in plain, decimal or exponent notation. */
    static Optional<Long> whole(String word) {
        try {
            return Optional.of(Long.parseLong(word));
        } catch (NumberFormatException notPlain) {
            return decimal(word).flatMap(RedisNumbers::whole);
        }
    }

    static Optional<Long> whole(BigDecimal number) {
        try {
            return Optional.of(number.longValueExact());
        } catch (ArithmeticException notWhole) {
            return Optional.empty();
        }
    }

    /** Whether {@code word} is a number or an infinity. */
    static boolean isNumber(String word) {
        return bound(word, false).isPresent();
    }

    /** Parses one bound of a score range; {@code isLeftOut} makes it exclusive. */
    static Optional<ScoreBound> bound(String word, boolean isLeftOut) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "-inf", "-infinity" -> Optional.of(ScoreBound.LOWEST);
            case "inf", "+inf", "infinity", "+infinity" -> Optional.of(ScoreBound.HIGHEST);
            default -> decimal(word).map(number -> ScoreBound.of(number, isLeftOut));
        };
    }

    static Optional<BigDecimal> decimal(String word) {
        try {
            return word.length() > DIGITS_MAX ? Optional.empty() : Optional.of(asMeant(new BigDecimal(word)));
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    /** Some clients print a double with 17 digits, which makes 61.299999999999997 of 61.3. */
    private static BigDecimal asMeant(BigDecimal number) {
        if (number.precision() != DOUBLE_DIGITS || number.scale() <= Units.DECIMALS_MAX) {
            return number;
        }
        BigDecimal shorter = number.round(EXACT_IN_DOUBLE);
        return shorter.doubleValue() == number.doubleValue() && whole(shorter).isEmpty() ? shorter : number;
    }

    /** The decimals of a score; 0 if it is invalid. */
    static int decimalsOf(String word) {
        boolean mayHaveFraction = word.indexOf('.') >= 0 || word.lastIndexOf('-') > 0;
        return mayHaveFraction
                ? decimal(word)
                        .map(number -> Units.decimalsOf(number).orElse(0))
                        .orElse(0)
                : 0;
    }
}

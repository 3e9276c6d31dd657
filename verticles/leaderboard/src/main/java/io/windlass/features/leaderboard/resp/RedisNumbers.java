package io.windlass.features.leaderboard.resp;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;

/** Parses numbers as Redis clients write them: {@code 120}, {@code 120.0}, {@code 1e+17}. */
final class RedisNumbers {
    /** Limits the input length, because parsing a decimal takes quadratic time. */
    private static final int DIGITS_MAX = 64;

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
            default ->
                whole(word)
                        .map(score -> ScoreBound.of(score, isLeftOut))
                        .or(() -> decimal(word).map(one -> ScoreBound.of(one, isLeftOut)));
        };
    }

    static Optional<BigDecimal> decimal(String word) {
        try {
            return word.length() > DIGITS_MAX ? Optional.empty() : Optional.of(new BigDecimal(word));
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }
}

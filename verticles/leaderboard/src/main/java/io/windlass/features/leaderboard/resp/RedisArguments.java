package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Parses the arguments of a Redis command from left to right. After an error, methods return
 * placeholders, and {@link #end} reports the first error.
 */
final class RedisArguments {
    static final String INVALID_ARGUMENT = "invalid-argument";

    private static final int ASCII_END = 0x80;
    private static final int WEIGHT_PLACES_MAX = 20;

    static final String SYNTAX_ERROR = "syntax error";

    private final List<String> words;
    private int next;
    private Optional<Malformed> problem = Optional.empty();

    RedisArguments(List<String> words) {
        this.words = words;
    }

    boolean hasMore() {
        return next < words.size();
    }

    /** Reads a key or member to write, and validates it against {@code field}. */
    String id(Field<String> field) {
        String name = text(word(field.name()));
        if (problem.isEmpty() && field.read(name) instanceof Read.Bad<String> bad) {
            problem = Optional.of(bad.why());
        }
        return name;
    }

    /** Reads a key or member to look up. It is not validated: an invalid name matches nothing. */
    String sought(Field<String> field) {
        return text(word(field.name()));
    }

    /** Decodes an argument as UTF-8. Invalid bytes yield a name that cannot exist. */
    private static String text(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (word.charAt(i) >= ASCII_END) {
                return FieldTypes.utf8(word.getBytes(StandardCharsets.ISO_8859_1))
                        .orElse("\u0000" + word);
            }
        }
        return word;
    }

    /** Reads an argument of any bytes, as one character per byte. */
    String bytes(String name, int lengthMax) {
        String word = word(name);
        if (word.length() > lengthMax) {
            refuse("a " + name + " has at most " + lengthMax + " bytes");
        }
        return word;
    }

    /** Reads the cursor of a scan. One that no reply can have had is past every element. */
    long cursor() {
        try {
            long cursor = Long.parseUnsignedLong(word("cursor"));
            return cursor < 0 ? Long.MAX_VALUE : cursor;
        } catch (NumberFormatException notANumber) {
            refuse("invalid cursor");
            return 0;
        }
    }

    /** Reads the factor of a source's scores. */
    BigDecimal weight() {
        Optional<BigDecimal> weight = RedisNumbers.decimal(word("weight"))
                .filter(one -> one.scale() >= -WEIGHT_PLACES_MAX && one.scale() <= WEIGHT_PLACES_MAX);
        if (weight.isEmpty()) {
            refuse("weight value is not a float");
        }
        return weight.orElse(BigDecimal.ONE);
    }

    /** The error for a request that is past a limit or otherwise invalid. */
    static Malformed refusal(String detail) {
        return new Malformed(INVALID_ARGUMENT, "", detail);
    }

    /** The most decimals among the remaining scores, each of which precedes its member. */
    int decimals() {
        int most = 0;
        for (int i = next; i < words.size(); i += 2) {
            most = Math.max(most, RedisNumbers.decimalsOf(words.get(i)));
        }
        return most;
    }

    /** Reads the units of a score or increment. */
    long score(int decimals) {
        String word = word("score");
        Optional<Long> units = decimals == 0
                ? RedisNumbers.whole(word)
                : RedisNumbers.decimal(word).flatMap(number -> Units.of(number, decimals));
        if (units.isEmpty() && problem.isEmpty()) {
            problem = Optional.of(
                    RedisNumbers.isNumber(word)
                            ? Units.refusal("score " + word + " does not fit into 64 bits with at most "
                                    + Units.DECIMALS_MAX + " decimals")
                            : refusal("value is not a valid float"));
        }
        return units.orElse(0L);
    }

    /** Reads an index or count as a 64-bit integer. */
    long number(String name) {
        Optional<Long> whole = RedisNumbers.whole(word(name));
        if (whole.isEmpty()) {
            refuse("value is not an integer or out of range");
        }
        return whole.orElse(0L);
    }

    /** Reads a non-negative count, capped at {@code Integer.MAX_VALUE}. */
    int count() {
        Optional<Long> whole = RedisNumbers.whole(word("count")).filter(one -> one >= 0);
        if (whole.isEmpty()) {
            refuse("value is out of range, must be positive");
        }
        return (int) Math.min(whole.orElse(0L), Integer.MAX_VALUE);
    }

    /** Reads a bound of a score range; a leading {@code (} makes it exclusive. */
    ScoreBound bound(String name) {
        String word = word(name);
        boolean isLeftOut = word.startsWith("(");
        Optional<ScoreBound> bound = RedisNumbers.bound(isLeftOut ? word.substring(1) : word, isLeftOut);
        if (bound.isEmpty()) {
            refuse("min or max is not a float");
        }
        return bound.orElse(ScoreBound.LOWEST);
    }

    /** Reads items until the arguments end, at least one. */
    <T> List<T> oneOrMore(Supplier<T> item) {
        List<T> items = new ArrayList<>();
        do {
            items.add(item.get());
        } while (hasMore());
        return items;
    }

    /** The number of remaining arguments. */
    int left() {
        return words.size() - next;
    }

    /** Consumes the next argument if it equals {@code option}, ignoring case. */
    boolean take(String option) {
        boolean isNext = hasMore() && words.get(next).equalsIgnoreCase(option);
        next += isNext ? 1 : 0;
        return isNext;
    }

    /** Whether a remaining argument equals {@code option}, ignoring case. */
    boolean has(String option) {
        return words.subList(next, words.size()).stream().anyMatch(option::equalsIgnoreCase);
    }

    /** Records an error unless one is already recorded. */
    void refuse(String detail) {
        if (problem.isEmpty()) {
            problem = Optional.of(refusal(detail));
        }
    }

    /**
     * Returns the first error, or else the result of {@code maker}. Unread arguments are an error.
     */
    <T> Read<T> end(Supplier<T> maker) {
        if (hasMore()) {
            refuse(SYNTAX_ERROR);
        }
        return problem.isPresent() ? new Read.Bad<>(problem.get()) : Read.good(maker.get());
    }

    private String word(String name) {
        if (!hasMore()) {
            refuse("syntax error: " + name + " is missing");
            return "";
        }
        return words.get(next++);
    }
}

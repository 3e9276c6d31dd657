package io.windlass.features.queue.state.topic;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values that a {@link TopicSetting} takes.
 *
 * @param type the name of Kafka's type for them
 * @param wanted describes them in a refusal
 * @param reader gives the usual spelling of a value; empty if it is not taken
 */
record SettingValues(String type, String wanted, Function<String, Optional<String>> reader) {
    static final String LIST = "LIST";

    private static final Pattern WHOLE = Pattern.compile("[+-]?[0-9]{1,30}");
    private static final Pattern DECIMAL =
            Pattern.compile("([0-9]{1,20}\\.?|[0-9]{0,20}\\.[0-9]{1,20})([eE]-?[0-9]{1,2})?");

    static final SettingValues FLAG = new SettingValues(
            "BOOLEAN",
            "true or false",
            text -> Optional.of(text.toLowerCase(Locale.ROOT)).filter(List.of("true", "false")::contains));

    static final SettingValues RATIO = new SettingValues(
            "DOUBLE",
            "a number from 0 to 1",
            text -> Optional.of(text).filter(DECIMAL.asMatchPredicate()).filter(one -> Double.parseDouble(one) <= 1));

    static SettingValues longs(long min) {
        return whole("LONG", min, Long.MAX_VALUE);
    }

    static SettingValues ints(int min, int max) {
        return whole("INT", min, max);
    }

    private static SettingValues whole(String type, long min, long max) {
        return new SettingValues(
                type,
                "a whole number from " + min + " to " + max,
                text -> Optional.of(text)
                        .filter(WHOLE.asMatchPredicate())
                        .map(BigInteger::new)
                        .filter(number -> number.bitLength() < Long.SIZE)
                        .map(BigInteger::longValue)
                        .filter(number -> number >= min && number <= max)
                        .map(Object::toString));
    }

    static SettingValues oneOf(String... words) {
        return new SettingValues(
                "STRING", String.join(" or ", words), text -> Optional.of(text).filter(List.of(words)::contains));
    }

    static SettingValues someOf(String... words) {
        return new SettingValues(
                LIST,
                String.join(", ", words) + " or both",
                text -> Optional.of(items(text))
                        .filter(items -> !items.isEmpty() && List.of(words).containsAll(items))
                        .map(items -> String.join(",", items)));
    }

    static SettingValues any(String type) {
        return new SettingValues(
                type,
                "a text of at most " + TopicConfig.VALUE_CHARS_MAX + " characters",
                text -> Optional.of(text).filter(one -> one.length() <= TopicConfig.VALUE_CHARS_MAX));
    }

    /** Takes the same numbers, and stores {@code max} for a higher one. */
    SettingValues atMost(long max) {
        return storedAs(number -> Long.toString(Math.min(Long.parseLong(number), max)));
    }

    SettingValues storedAs(UnaryOperator<String> stored) {
        return new SettingValues(type, wanted, text -> reader.apply(text).map(stored));
    }

    /** The different items of a list with commas. */
    static List<String> items(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }
}

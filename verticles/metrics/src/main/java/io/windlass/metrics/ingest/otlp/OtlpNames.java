package io.windlass.metrics.ingest.otlp;

import io.windlass.metrics.config.OtlpOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The names of metrics and labels in the translation strategies of Prometheus. */
final class OtlpNames {
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^a-zA-Z0-9:]+");
    private static final Map<String, String> UNITS = Map.ofEntries(
            Map.entry("1", ""),
            Map.entry("%", "percent"),
            Map.entry("ns", "nanoseconds"),
            Map.entry("us", "microseconds"),
            Map.entry("ms", "milliseconds"),
            Map.entry("s", "seconds"),
            Map.entry("min", "minutes"),
            Map.entry("h", "hours"),
            Map.entry("d", "days"),
            Map.entry("By", "bytes"),
            Map.entry("KBy", "kilobytes"),
            Map.entry("MBy", "megabytes"),
            Map.entry("GBy", "gigabytes"),
            Map.entry("TBy", "terabytes"),
            Map.entry("KiBy", "kibibytes"),
            Map.entry("MiBy", "mebibytes"),
            Map.entry("GiBy", "gibibytes"),
            Map.entry("TiBy", "tibibytes"),
            Map.entry("A", "amperes"),
            Map.entry("Cel", "celsius"),
            Map.entry("Hz", "hertz"),
            Map.entry("J", "joules"),
            Map.entry("V", "volts"),
            Map.entry("W", "watts"),
            Map.entry("g", "grams"),
            Map.entry("m", "meters"));
    private static final Map<String, String> DIVISORS =
            Map.of("s", "second", "m", "minute", "h", "hour", "d", "day", "w", "week", "mo", "month", "y", "year");

    private OtlpNames() {}

    /**
     * The name of a metric; empty if it has no letter or digit.
     *
     * @param type as Prometheus calls it
     */
    static String metric(String name, String unit, String type, OtlpOptions options) {
        if (words(name).isEmpty()) {
            return "";
        }
        List<String> words = new ArrayList<>(options.escapes() ? words(name) : List.of(name.split("_", -1)));
        if (options.addsSuffixes()) {
            unitWords(unit).stream().filter(word -> !words.contains(word)).forEach(words::add);
            if (type.equals("counter") || (type.equals("gauge") && unit.equals("1"))) {
                String last = type.equals("counter") ? "total" : "ratio";
                words.removeIf(last::equals);
                words.add(last);
            }
        }
        String joined = String.join("_", words);
        return options.escapes() && Character.isDigit(joined.charAt(0)) ? "_" + joined : joined;
    }

    /** A unit of UCUM in words: {@code By/s} is {@code bytes_per_second}. */
    static String unit(String unit) {
        return String.join("_", unitWords(unit));
    }

    private static List<String> unitWords(String unit) {
        String[] sides = unit.split("/", 2);
        String divisor = sides.length == 2 ? side(sides[1], DIVISORS) : "";
        return List.of(side(sides[0], UNITS), divisor.isEmpty() ? "" : "per_" + divisor).stream()
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** A side with braces is an annotation, such as <code>{request}</code>. */
    private static String side(String text, Map<String, String> known) {
        String symbol = text.strip();
        return symbol.contains("{") || symbol.contains("}")
                ? ""
                : String.join("_", words(known.getOrDefault(symbol, symbol)));
    }

    private static List<String> words(String text) {
        return BETWEEN_WORDS.splitAsStream(text).filter(word -> !word.isEmpty()).toList();
    }

    /** The name of the label of an attribute. */
    static String label(String key) {
        StringBuilder letters = new StringBuilder(key.length());
        key.codePoints()
                .map(one -> one < 0x80 && Character.isLetterOrDigit(one) ? one : '_')
                .forEach(letters::appendCodePoint);
        String name = letters.toString();
        if (name.chars().allMatch(one -> one == '_')) {
            throw new Untranslatable("the key of an attribute has no letter or digit");
        }
        if (Character.isDigit(name.charAt(0))) {
            return "key_" + name;
        }
        return name.startsWith("_") && !name.startsWith("__") ? "key" + name : name;
    }
}

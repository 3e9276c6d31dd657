package io.windlass.metrics.alerting.template;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The times and durations of templates, with the common methods of Go. */
final class TemplateTimes {

    /** Go counts nanoseconds in 63 bits. */
    private static final double SECONDS_MAX = Long.MAX_VALUE / 1e9;

    static final ZoneId UTC = ZoneId.of("UTC");

    /** A Go layout writes 2006-01-02 15:04:05 in the wanted form. These are its elements. */
    private static final Pattern ELEMENT = Pattern.compile("January|Jan|Monday|Mon|MST|2006|002|0[1-6]|15|_2|[1-5]|PM"
            + "|[-Z]07(?::?00)?|[.,](?:0{1,9}|9{1,9})(?!\\d)");

    private static final Map<String, String> PATTERNS = Map.ofEntries(
            Map.entry("January", "MMMM"),
            Map.entry("Jan", "MMM"),
            Map.entry("Monday", "EEEE"),
            Map.entry("Mon", "EEE"),
            Map.entry("MST", "zzz"),
            Map.entry("2006", "uuuu"),
            Map.entry("002", "DDD"),
            Map.entry("01", "MM"),
            Map.entry("02", "dd"),
            Map.entry("03", "hh"),
            Map.entry("04", "mm"),
            Map.entry("05", "ss"),
            Map.entry("06", "uu"),
            Map.entry("15", "HH"),
            Map.entry("_2", "ppd"),
            Map.entry("1", "M"),
            Map.entry("2", "d"),
            Map.entry("3", "h"),
            Map.entry("4", "m"),
            Map.entry("5", "s"),
            Map.entry("PM", "a"));

    private TemplateTimes() {}

    /** The time at {@code seconds} since 1970, cut to milliseconds. */
    static ZonedDateTime time(double seconds) {
        return Instant.ofEpochMilli(duration(seconds).toMillis()).atZone(UTC);
    }

    static Duration duration(double seconds) {
        if (Double.isNaN(seconds) || Math.abs(seconds) >= SECONDS_MAX) {
            throw new TemplateException(seconds + " seconds are out of range");
        }
        return Duration.ofNanos((long) (seconds * 1e9));
    }

    /** Calls a method of a time or a duration. */
    static Object method(Object value, String name, List<Object> arguments) {
        String signature = name + "/" + arguments.size();
        if (value instanceof ZonedDateTime time) {
            return switch (signature) {
                case "UTC/0", "Local/0" -> time.withZoneSameInstant(UTC);
                case "IsZero/0" -> time.getYear() == 1;
                case "Sub/1" -> Duration.between(moment(arguments.get(0)), time);
                case "String/0" -> text(time);
                case "Unix/0" -> time.toEpochSecond();
                case "UnixMilli/0" -> time.toInstant().toEpochMilli();
                case "Format/1" -> format(time, TemplateValues.text(arguments.get(0)));
                case "Add/1" -> time.plus(added(arguments.get(0)));
                default -> throw unknown(name);
            };
        }
        if (value instanceof Duration duration) {
            return switch (signature) {
                case "String/0" -> text(duration);
                case "Milliseconds/0" -> duration.toMillis();
                case "Seconds/0" -> duration.toNanos() / 1e9;
                case "Minutes/0" -> duration.toNanos() / 60e9;
                case "Hours/0" -> duration.toNanos() / 3_600e9;
                default -> throw unknown(name);
            };
        }
        throw unknown(name);
    }

    static ZonedDateTime moment(Object value) {
        if (value instanceof ZonedDateTime time) {
            return time;
        }
        throw new TemplateException(TemplateValues.text(value) + " is not a time");
    }

    static TemplateException unknown(String name) {
        return new TemplateException("can't evaluate field " + name);
    }

    /** Go takes a number as nanoseconds. */
    private static Duration added(Object value) {
        return value instanceof Duration duration ? duration : Duration.ofNanos((long) TemplateValues.number(value));
    }

    static String text(ZonedDateTime time) {
        return format(time, "2006-01-02 15:04:05.999999999 -0700 MST");
    }

    static String format(ZonedDateTime time, String layout) {
        Template.checkLength(layout);
        return ELEMENT.matcher(layout).replaceAll(found -> element(time, found.group()));
    }

    private static String element(ZonedDateTime time, String element) {
        return switch (element.charAt(0)) {
            case 'Z', '-' -> {
                // 07, 0700 and 07:00 are one, two and three letters of Java.
                int letters = element.length() == 3 ? 1 : element.length() - 3;
                String pattern = (element.startsWith("Z") ? "X" : "x").repeat(letters);
                yield DateTimeFormatter.ofPattern(pattern).format(time);
            }
            case '.', ',' -> {
                String nanos = String.format(Locale.ROOT, "%09d", time.get(ChronoField.NANO_OF_SECOND));
                String fraction = element.charAt(0) + nanos.substring(0, element.length() - 1);
                yield element.endsWith("9") ? fraction.replaceFirst("[.,]?0*$", "") : fraction;
            }
            default ->
                DateTimeFormatter.ofPattern(PATTERNS.get(element), Locale.US).format(time);
        };
    }

    /** A duration as Go prints it, such as {@code 1h0m5.5s}. */
    static String text(Duration duration) {
        long nanos = duration.abs().toNanos();
        String sign = duration.isNegative() ? "-" : "";
        if (nanos > 0 && nanos < 1_000_000_000) {
            int places = nanos < 1_000 ? 0 : nanos < 1_000_000 ? 3 : 6;
            return sign + decimal(nanos, places) + List.of("ns", "µs", "ms").get(places / 3);
        }
        long minutes = duration.abs().toMinutes();
        return sign
                + (minutes >= 60 ? minutes / 60 + "h" : "")
                + (minutes > 0 ? minutes % 60 + "m" : "")
                + decimal(nanos % 60_000_000_000L, 9)
                + "s";
    }

    private static String decimal(long digits, int places) {
        return BigDecimal.valueOf(digits, places).stripTrailingZeros().toPlainString();
    }
}

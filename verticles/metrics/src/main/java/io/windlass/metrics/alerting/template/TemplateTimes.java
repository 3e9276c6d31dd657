package io.windlass.metrics.alerting.template;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The times and durations of templates, with the methods of Go. */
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

    private static final ZonedDateTime ZERO = ZonedDateTime.of(1, 1, 1, 0, 0, 0, 0, UTC);

    private static final Map<String, ChronoField> FIELDS = Map.of(
            "Year/0",
            ChronoField.YEAR,
            "YearDay/0",
            ChronoField.DAY_OF_YEAR,
            "Day/0",
            ChronoField.DAY_OF_MONTH,
            "Hour/0",
            ChronoField.HOUR_OF_DAY,
            "Minute/0",
            ChronoField.MINUTE_OF_HOUR,
            "Second/0",
            ChronoField.SECOND_OF_MINUTE,
            "Nanosecond/0",
            ChronoField.NANO_OF_SECOND,
            "Unix/0",
            ChronoField.INSTANT_SECONDS);

    /** A month or a weekday: a number that prints as its name. */
    private record CalendarName(long number, String name) {
        @Override
        public String toString() {
            return name;
        }
    }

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
        try {
            Object result = null;
            if (signature.equals("String/0")
                    && (value instanceof ZonedDateTime
                            || value instanceof Duration
                            || value instanceof ZoneId
                            || value instanceof CalendarName)) {
                result = TemplateValues.text(value);
            } else if (value instanceof ZonedDateTime time) {
                result = FIELDS.containsKey(signature)
                        ? (Object) time.getLong(FIELDS.get(signature))
                        : ofTime(time, signature, arguments);
            } else if (value instanceof Duration duration) {
                result = ofDuration(duration, signature, arguments);
            }
            return Optional.ofNullable(result).orElseThrow(() -> unknown(name));
        } catch (ArithmeticException | DateTimeException overflow) {
            throw new TemplateException("the result of " + name + " is out of range");
        }
    }

    private static Object ofTime(ZonedDateTime time, String signature, List<Object> arguments) {
        Object first = arguments.isEmpty() ? null : arguments.get(0);
        long nanos = time.getLong(ChronoField.NANO_OF_SECOND);
        return switch (signature) {
            case "UTC/0" -> time.withZoneSameInstant(UTC);
            case "Local/0" -> time.withZoneSameInstant(zone("Local"));
            case "In/1" -> time.withZoneSameInstant(zone(TemplateValues.text(first)));
            case "Location/0" -> time.getZone();
            case "IsZero/0" -> time.isEqual(ZERO);
            case "IsDST/0" -> time.getZone().getRules().isDaylightSavings(time.toInstant());
            case "Month/0" -> new CalendarName(time.getMonthValue(), format(time, "January"));
            case "Weekday/0" -> new CalendarName(time.getDayOfWeek().getValue() % 7, format(time, "Monday"));
            case "UnixMilli/0" -> time.toInstant().toEpochMilli();
            case "UnixMicro/0" -> time.toEpochSecond() * 1_000_000 + nanos / 1_000;
            case "UnixNano/0" -> time.toEpochSecond() * 1_000_000_000 + nanos;
            case "Format/1" -> format(time, TemplateValues.text(first));
            case "After/1" -> time.isAfter(moment(first));
            case "Before/1" -> time.isBefore(moment(first));
            case "Equal/1" -> time.isEqual(moment(first));
            case "Compare/1" ->
                (long) Integer.signum(time.toInstant().compareTo(moment(first).toInstant()));
            case "Sub/1" -> between(moment(first), time);
            case "Add/1" -> time.plus(added(first));
            // Go lets the days overflow into the next month.
            case "AddDate/3" ->
                time.withDayOfMonth(1)
                        .plusMonths(12 * whole(first) + whole(arguments.get(1)))
                        .plusDays(time.getDayOfMonth() - 1 + whole(arguments.get(2)));
            case "Round/1", "Truncate/1" -> time.plus(rounding(Duration.between(ZERO, time), signature, first));
            default -> null;
        };
    }

    private static Object ofDuration(Duration duration, String signature, List<Object> arguments) {
        return switch (signature) {
            case "Nanoseconds/0" -> duration.toNanos();
            case "Microseconds/0" -> duration.toNanos() / 1_000;
            case "Milliseconds/0" -> duration.toMillis();
            case "Seconds/0" -> duration.toNanos() / 1e9;
            case "Minutes/0" -> duration.toNanos() / 60e9;
            case "Hours/0" -> duration.toNanos() / 3_600e9;
            case "Abs/0" -> duration.abs();
            case "Round/1", "Truncate/1" -> saturated(duration.plus(rounding(duration, signature, arguments.get(0))));
            default -> null;
        };
    }

    /** The distance from {@code value} to a multiple of {@code step}: the nearest, or the next towards zero. */
    private static Duration rounding(Duration value, String signature, Object step) {
        BigDecimal unit = BigDecimal.valueOf(Math.max(1, added(step).toNanos()));
        BigDecimal nanos =
                BigDecimal.valueOf(value.getSeconds()).movePointRight(9).add(BigDecimal.valueOf(value.getNano()));
        RoundingMode mode = signature.startsWith("Round") ? RoundingMode.HALF_UP : RoundingMode.DOWN;
        return Duration.ofNanos(
                nanos.divide(unit, 0, mode).multiply(unit).subtract(nanos).longValue());
    }

    static Duration between(ZonedDateTime from, ZonedDateTime to) {
        return saturated(Duration.between(from, to));
    }

    /** Go ends a duration at 292 years, which the open end of a firing alert exceeds. */
    private static Duration saturated(Duration duration) {
        return Duration.ofNanos(Math.max(-Long.MAX_VALUE, TimeUnit.NANOSECONDS.convert(duration)));
    }

    static ZoneId zone(String name) {
        return name.equals("Local") ? ZoneId.systemDefault() : ZoneId.of(name);
    }

    private static long whole(Object value) {
        return (long) TemplateValues.number(value);
    }

    /** The number that Go has for a duration, a month or a weekday; any other value as it is. */
    static Object underlying(Object value) {
        if (value instanceof Duration duration) {
            return duration.toNanos();
        }
        return value instanceof CalendarName named ? (Object) named.number() : value;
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
        return value instanceof Duration duration ? duration : Duration.ofNanos(whole(value));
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

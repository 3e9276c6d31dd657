package io.windlass.features.leaderboard.season;

import io.windlass.features.leaderboard.board.Leaderboard;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A cron schedule (POSIX, crontab, "INPUT FILES"): minute, hour, day, month, weekday. Each field is
 * {@code *} or a comma-separated list of numbers, ranges and steps. If day and weekday are both
 * restricted, either may match.
 *
 * @param minutes a bit set of the matching values, as are the other four fields
 * @param weekdays bit 0 is Sunday
 * @param isEitherDay whether day and weekday are both restricted
 */
public record Cron(long minutes, long hours, long days, long months, long weekdays, boolean isEitherDay) {
    /** The default time zone. */
    public static final String UTC = "UTC";

    /** The 29th of February may be eight years away. */
    private static final int DAYS_MAX = 8 * 366;

    /** The last value of each field, at which a step ends. The week ends on Saturday. */
    private static final List<Integer> LAST_VALUES = List.of(59, 23, 31, 12, 6);

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** Parses a cron expression; empty if it is invalid or never matches. */
    public static Optional<Cron> read(String text) {
        String[] parts = text.split(" ", -1);
        if (parts.length != 5) {
            return Optional.empty();
        }
        long minutes = bits(parts[0], 0, 59);
        long hours = bits(parts[1], 0, 23);
        long days = bits(parts[2], 1, 31);
        long months = bits(parts[3], 1, 12);
        long weekdays = bits(parts[4], 0, 7);
        if (minutes == 0 || hours == 0 || days == 0 || months == 0 || weekdays == 0) {
            return Optional.empty();
        }
        boolean isEitherDay = !parts[2].startsWith("*") && !parts[4].startsWith("*");
        // Both 0 and 7 mean Sunday.
        weekdays |= weekdays >>> 7;
        Cron cron = new Cron(minutes, hours, days, months, weekdays, isEitherDay);
        return cron.after(0).isPresent() ? Optional.of(cron) : Optional.empty();
    }

    /**
     * Respells an expression in the form that every release reads: names become numbers, and {@code 0/15} becomes
     * {@code 0-59/15}. {@link #read} runs at replay, so it must go on reading a stored {@code 0/15} as 0.
     */
    public static String numbered(String text) {
        String[] parts = text.toUpperCase(Locale.ROOT).split(" ", -1);
        if (parts.length == 5) {
            parts[3] = numbered(parts[3], Month.values());
            parts[4] = numbered(parts[4].replaceAll("\\bSUN-(?!SUN)", "0-"), DayOfWeek.values());
            parts[4] = parts[4].replaceAll("(?<=^|,)7/", "0/");
            for (int i = 0; i < parts.length; i++) {
                parts[i] = parts[i].replaceAll("(?<=^|,)([0-9]+)/", "$1-" + LAST_VALUES.get(i) + "/");
            }
        }
        return String.join(" ", parts);
    }

    private static String numbered(String part, Enum<?>[] names) {
        String numbers = part;
        for (int i = 0; i < names.length; i++) {
            numbers = numbers.replaceAll("\\b" + names[i].name().substring(0, 3) + "\\b", Integer.toString(i + 1));
        }
        return numbers;
    }

    /** Looks up a time zone by name. */
    public static Optional<ZoneId> zone(String name) {
        try {
            return Optional.of(ZoneId.of(name));
        } catch (DateTimeException unknown) {
            return Optional.empty();
        }
    }

    /**
     * The end of a season that is under way at {@code nowNanos}, or {@link Leaderboard#NEVER}. The
     * rules of zones differ between JDKs, so an event that needs another zone than UTC holds the
     * result. A leader whose JDK lacks the zone schedules no end.
     */
    public static long end(String reset, String zone, long nowNanos) {
        return read(reset)
                .flatMap(cron -> zone(zone).map(known -> cron.after(nowNanos, known.getRules())))
                .orElse(OptionalLong.empty())
                .orElse(Leaderboard.NEVER);
    }

    /**
     * A local time that occurs twice counts the first time; a skipped one, when the clocks jump.
     */
    private OptionalLong after(long epochNanos, ZoneRules rules) {
        long offset = rules.getOffset(Instant.ofEpochSecond(0, epochNanos)).getTotalSeconds();
        for (OptionalLong local = after(epochNanos + offset * NANOS_PER_SECOND);
                local.isPresent();
                local = after(local.getAsLong())) {
            LocalDateTime time = LocalDateTime.ofEpochSecond(local.getAsLong() / NANOS_PER_SECOND, 0, ZoneOffset.UTC);
            List<ZoneOffset> offsets = rules.getValidOffsets(time);
            long second =
                    offsets.isEmpty() ? rules.getTransition(time).toEpochSecond() : time.toEpochSecond(offsets.get(0));
            if (second * NANOS_PER_SECOND > epochNanos) {
                return OptionalLong.of(second * NANOS_PER_SECOND);
            }
        }
        return OptionalLong.empty();
    }

    /** Returns the first match in UTC after {@code epochNanos}, in epoch nanoseconds, if any. */
    public OptionalLong after(long epochNanos) {
        LocalDateTime from = LocalDateTime.ofEpochSecond(epochNanos / NANOS_PER_SECOND, 0, ZoneOffset.UTC)
                .plusMinutes(1)
                .withSecond(0);
        LocalDate first = from.toLocalDate();
        for (int i = 0; i < DAYS_MAX; i++) {
            LocalDate day = first.plusDays(i);
            int minute = isOn(day) ? minuteFrom(i == 0 ? from.getHour() * 60 + from.getMinute() : 0) : -1;
            if (minute >= 0) {
                long second = day.toEpochDay() * 86_400 + minute * 60L;
                return OptionalLong.of(second * NANOS_PER_SECOND);
            }
        }
        return OptionalLong.empty();
    }

    private boolean isOn(LocalDate day) {
        boolean fitsDay = has(days, day.getDayOfMonth());
        boolean fitsWeekday = has(weekdays, day.getDayOfWeek().getValue() % 7);
        boolean fits = isEitherDay ? fitsDay || fitsWeekday : fitsDay && fitsWeekday;
        return fits && has(months, day.getMonthValue());
    }

    /** Returns the first matching minute of the day at or after {@code from}, or -1. */
    private int minuteFrom(int from) {
        for (int minute = from; minute < 24 * 60; minute++) {
            if (has(hours, minute / 60) && has(minutes, minute % 60)) {
                return minute;
            }
        }
        return -1;
    }

    private static boolean has(long bits, int number) {
        return (bits >>> number & 1) != 0;
    }

    /** Parses one field into a bit set; returns 0 if the field is invalid. */
    private static long bits(String part, int least, int most) {
        long all = 0;
        for (String one : part.split(",", -1)) {
            long bits = range(one, least, most);
            if (bits == 0) {
                return 0;
            }
            all |= bits;
        }
        return all;
    }

    private static long range(String text, int least, int most) {
        String[] halves = text.split("/", -1);
        String[] ends = halves[0].split("-", -1);
        boolean isAll = halves[0].equals("*");
        int step = halves.length == 1 ? 1 : number(halves[1]);
        int from = isAll ? least : number(ends[0]);
        int to = isAll ? most : number(ends[ends.length - 1]);
        boolean isSound = halves.length <= 2 && ends.length <= 2 && step > 0;
        long bits = 0;
        for (int i = from; isSound && from >= least && to <= most && i <= to; i += step) {
            bits |= 1L << i;
        }
        return bits;
    }

    /** Parses one or two digits; returns -1 for any other text. */
    private static int number(String text) {
        return text.matches("[0-9]{1,2}") ? Integer.parseInt(text) : -1;
    }
}

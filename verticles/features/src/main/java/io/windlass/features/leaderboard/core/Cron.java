package io.windlass.features.leaderboard.core;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A cron schedule in UTC (POSIX, crontab, "INPUT FILES"): minute, hour, day, month, weekday. Each
 * field is {@code *} or a comma-separated list of numbers, ranges and steps. If day and weekday are
 * both restricted, either may match.
 *
 * @param minutes a bit set of the matching values, as are the other four fields
 * @param weekdays bit 0 is Sunday
 * @param isEitherDay whether day and weekday are both restricted
 */
record Cron(long minutes, long hours, long days, long months, long weekdays, boolean isEitherDay) {
    /** The 29th of February may be eight years away. */
    private static final int DAYS_MAX = 8 * 366;

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** Parses a cron expression; empty if it is invalid or never matches. */
    static Optional<Cron> read(String text) {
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

    /** Returns the first matching time after {@code epochNanos}, in epoch nanoseconds, if any. */
    OptionalLong after(long epochNanos) {
        LocalDateTime from =
                LocalDateTime.ofEpochSecond(epochNanos / NANOS_PER_SECOND, 0, ZoneOffset.UTC)
                        .plusMinutes(1)
                        .withSecond(0);
        LocalDate first = from.toLocalDate();
        for (int i = 0; i < DAYS_MAX; i++) {
            LocalDate day = first.plusDays(i);
            int minute =
                    isOn(day)
                            ? minuteFrom(i == 0 ? from.getHour() * 60 + from.getMinute() : 0)
                            : -1;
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

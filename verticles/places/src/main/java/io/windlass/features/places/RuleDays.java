package io.windlass.features.places;

import ch.poole.openinghoursparser.DateRange;
import ch.poole.openinghoursparser.DateWithOffset;
import ch.poole.openinghoursparser.Holiday;
import ch.poole.openinghoursparser.Month;
import ch.poole.openinghoursparser.Nth;
import ch.poole.openinghoursparser.Rule;
import ch.poole.openinghoursparser.WeekDay;
import ch.poole.openinghoursparser.WeekDayRange;
import ch.poole.openinghoursparser.WeekRange;
import ch.poole.openinghoursparser.YearRange;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.function.Predicate;

/** Tells to which days a rule of opening hours applies. */
final class RuleDays {
    private static final int WEEK = 7;
    private static final List<Month> MONTHS = List.of(Month.values());
    private static final List<WeekDay> WEEKDAYS = List.of(WeekDay.values());

    private RuleDays() {}

    /** Whether the rule names any days. */
    static boolean areNamed(Rule rule) {
        return rule.getYears() != null
                || rule.getWeeks() != null
                || rule.getDates() != null
                || rule.getHolidays() != null
                || rule.getDays() != null;
    }

    /** Whether {@link #include} can tell the days of the rule. */
    static boolean areUnderstood(Rule rule) {
        return rule.getDates() == null
                || rule.getDates().stream().allMatch(range -> range.getInterval() == 0 && isDate(range.getStartDate()));
    }

    private static boolean isDate(DateWithOffset date) {
        return date != null && (date.getMonth() != null || date.getVarDate() != null);
    }

    static boolean include(Rule rule, LocalDate day, Predicate<HolidayKind> holds) {
        return any(rule.getYears(), years -> include(years, day.getYear()))
                && any(rule.getWeeks(), weeks -> include(weeks, day))
                && any(rule.getDates(), dates -> include(dates, day))
                && includeWeekday(rule, day, holds);
    }

    /** A rule without selectors of a kind has no condition of that kind. */
    private static <T> boolean any(List<T> selectors, Predicate<T> test) {
        return selectors == null || selectors.stream().anyMatch(test);
    }

    /** {@code SH,Sa} names both kinds of day, and {@code SH Sa} the Saturdays of the holidays. */
    private static boolean includeWeekday(Rule rule, LocalDate day, Predicate<HolidayKind> holds) {
        boolean isWeekday = any(rule.getDays(), days -> include(days, day));
        List<Holiday> holidays = rule.getHolidays();
        boolean isHoliday = any(holidays, one -> holds.test(HolidayKind.of(one)));
        boolean isEither =
                holidays != null && rule.getDays() != null && holidays.stream().allMatch(Holiday::getUseAsWeekDay);
        return isEither ? isWeekday || isHoliday : isWeekday && isHoliday;
    }

    private static boolean include(YearRange years, int year) {
        int first = years.getStartYear();
        int last = years.isOpenEnded() ? year : Math.max(first, years.getEndYear());
        return first <= year && year <= last && (year - first) % Math.max(1, years.getInterval()) == 0;
    }

    private static boolean include(WeekRange weeks, LocalDate day) {
        int week = day.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
        int first = weeks.getStartWeek();
        int last = weeks.getEndWeek() == WeekRange.UNDEFINED_WEEK ? first : weeks.getEndWeek();
        return isInCycle(first, week, last) && (week - first) % Math.max(1, weeks.getInterval()) == 0;
    }

    private static boolean include(WeekDayRange days, LocalDate day) {
        LocalDate named = day.minusDays(days.getOffset());
        int first = weekday(days.getStartDay()).getValue();
        int last = days.getEndDay() == null ? first : weekday(days.getEndDay()).getValue();
        List<Nth> nths = days.getNths();
        return isInCycle(first, named.getDayOfWeek().getValue(), last)
                && (nths == null || nths.isEmpty() || any(nths, nth -> include(nth, named)));
    }

    /** Negative numbers count from the end of the month. */
    private static boolean include(Nth nth, LocalDate day) {
        int first = nth.getStartNth();
        int last = nth.getEndNth() == Nth.INVALID_NTH ? first : nth.getEndNth();
        int forward = (day.getDayOfMonth() - 1) / WEEK + 1;
        int backward = -((day.lengthOfMonth() - day.getDayOfMonth()) / WEEK + 1);
        return first <= (first < 0 ? backward : forward) && (last < 0 ? backward : forward) <= last;
    }

    private static boolean isInCycle(int first, int value, int last) {
        return first <= last ? first <= value && value <= last : first <= value || value <= last;
    }

    private static boolean include(DateRange dates, LocalDate day) {
        DateWithOffset start = dates.getStartDate();
        if (!start.undefinedYear()) {
            return include(dates, start.getYear(), day);
        }
        return include(dates, day.getYear() - 1, day)
                || include(dates, day.getYear(), day)
                || include(dates, day.getYear() + 1, day);
    }

    /** Whether the range that begins in {@code year} has the day. */
    private static boolean include(DateRange dates, int year, LocalDate day) {
        DateWithOffset start = dates.getStartDate();
        DateWithOffset end = dates.getEndDate();
        YearMonth month = month(start, year);
        LocalDate first = date(start, month, false);
        LocalDate last;
        if (start.isOpenEnded()) {
            last = start.undefinedYear() ? LocalDate.of(year, 12, 31) : day;
        } else if (end == null) {
            last = date(start, month, true);
        } else if (!isDate(end)) {
            last = date(end, end.getDay() < start.getDay() ? month.plusMonths(1) : month, true);
        } else if (end.undefinedYear()) {
            last = date(end, month(end, year), true);
            last = last.isBefore(first) ? date(end, month(end, year + 1), true) : last;
        } else {
            last = date(end, month(end, end.getYear()), true);
        }
        return !day.isBefore(first) && !day.isAfter(last);
    }

    private static YearMonth month(DateWithOffset date, int year) {
        return YearMonth.of(year, date.getMonth() == null ? 1 : MONTHS.indexOf(date.getMonth()) + 1);
    }

    private static LocalDate date(DateWithOffset date, YearMonth month, boolean isEnd) {
        LocalDate day = plainDate(date, month, isEnd);
        if (date.getWeekDayOffset() != null) {
            DayOfWeek weekday = weekday(date.getWeekDayOffset());
            day = day.with(
                    date.isWeekDayOffsetPositive()
                            ? TemporalAdjusters.next(weekday)
                            : TemporalAdjusters.previous(weekday));
        }
        return day.plusDays(date.getDayOffset());
    }

    private static LocalDate plainDate(DateWithOffset date, YearMonth month, boolean isEnd) {
        if (date.getVarDate() != null) {
            return easter(month.getYear());
        }
        if (date.getNthWeekDay() != null) {
            DayOfWeek weekday = weekday(date.getNthWeekDay());
            return month.atDay(1).with(TemporalAdjusters.dayOfWeekInMonth(date.getNth(), weekday));
        }
        if (date.undefinedDay()) {
            return isEnd ? month.atEndOfMonth() : month.atDay(1);
        }
        if (month.isValidDay(date.getDay())) {
            return month.atDay(date.getDay());
        }
        return month.atEndOfMonth().plusDays(isEnd ? 0 : 1);
    }

    private static DayOfWeek weekday(WeekDay day) {
        return DayOfWeek.of(WEEKDAYS.indexOf(day) + 1);
    }

    /** Easter Sunday in the Gregorian calendar, by Gauss's formula as H. Lichtenberg amended it. */
    private static LocalDate easter(int year) {
        int leapDaysLeftOut = (3 * (year / 100) + 3) / 4;
        int moonShift = 15 + leapDaysLeftOut - (8 * (year / 100) + 13) / 25;
        int lunarYear = year % 19;
        int days = (19 * lunarYear + moonShift) % 30;
        return LocalDate.of(year, 3, 21)
                .plusDays(days - (days + lunarYear / 11) / 29)
                .with(TemporalAdjusters.next(DayOfWeek.SUNDAY));
    }
}

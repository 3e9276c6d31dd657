package io.windlass.features.places;

import ch.poole.openinghoursparser.OpeningHoursParser;
import ch.poole.openinghoursparser.ParseException;
import ch.poole.openinghoursparser.Rule;
import ch.poole.openinghoursparser.RuleModifier;
import ch.poole.openinghoursparser.TimeSpan;
import ch.poole.openinghoursparser.TokenMgrError;
import io.windlass.base.geo.Coordinates;
import io.windlass.kernel.record.Property;
import java.io.StringReader;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Opening hours in OpenStreetMap's {@code opening_hours} grammar. A range across midnight belongs
 * to the day on which it begins. Only answers evaluate the hours; commands and events never do, so
 * another version of the parser leads to the same rows.
 */
final class OpeningHours {
    private static final int HOUR = 60;
    private static final int DAY = 24 * HOUR;

    /** The time after an open end ({@code 18:00+}) in which the business may be open. */
    private static final int OPEN_END = 10 * HOUR;

    /** The times of the sun are not computed: such a range may last until the next noon. */
    private static final int SUN_END = DAY + DAY / 2;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long NANOS_PER_MINUTE = 60 * NANOS_PER_SECOND;

    /** Each kind that is not known doubles the work of an evaluation. */
    private static final int HOLIDAY_KINDS_MAX = 3;

    private final List<Rule> rules;
    private final Coordinates place;
    private final List<HolidayKind> holidays;

    private OpeningHours(List<Rule> rules, Coordinates place) {
        this.rules = rules;
        this.place = place;
        this.holidays = HolidayKind.in(rules);
    }

    /** A part of a day in which a business is not closed. */
    record Range(
            @Property(value = "The local start time.", example = "08:00", max = 5)
            String from,

            @Property(value = "The local end time, up to 24:00.", example = "21:00", max = 5)
            String to,

            @Property("Open, or unknown if the hours do not tell.")
            Opening opening) {}

    /** Stops at the first error; collecting all of them takes ten times as long. */
    private static final class Parser extends OpeningHoursParser {
        Parser(String text) {
            super(new StringReader(text));
        }

        @Override
        public ParseException generateParseException() {
            throw new IllegalArgumentException("no opening hours");
        }
    }

    /** Parses the hours of a business at {@code place}; empty if they are not understood. */
    static Optional<OpeningHours> of(String text, Coordinates place) {
        return HoursSpelling.of(text)
                .flatMap(OpeningHours::parse)
                .filter(rules -> rules.stream().allMatch(OpeningHours::isUnderstood))
                .filter(rules -> !rules.stream().allMatch(OpeningHours::isOnlyAnException))
                .filter(rules -> rules.stream().noneMatch(OpeningHours::lacksTimes)
                        || rules.stream().noneMatch(OpeningHours::lacksDays))
                .map(rules -> new OpeningHours(rules, place))
                .filter(hours -> hours.holidays.size() <= HOLIDAY_KINDS_MAX);
    }

    private static Optional<List<Rule>> parse(String text) {
        try {
            return Optional.of(new Parser(text).rules(false));
        } catch (ParseException | TokenMgrError | IllegalArgumentException notHours) {
            return Optional.empty();
        }
    }

    private static boolean isUnderstood(Rule rule) {
        return !rule.isEmpty()
                && RuleDays.areUnderstood(rule)
                && (rule.getTimes() == null || rule.getTimes().stream().allMatch(OpeningHours::isRange));
    }

    /** Points in time are for timetables. */
    private static boolean isRange(TimeSpan span) {
        return span.getInterval() == 0 && (hasEnd(span) || span.isOpenEnded());
    }

    private static boolean hasEnd(TimeSpan span) {
        return span.getEnd() != TimeSpan.UNDEFINED_TIME || span.getEndEvent() != null;
    }

    /** {@code Su off} alone says nothing about the other days. */
    private static boolean isOnlyAnException(Rule rule) {
        return meaning(rule) == Opening.CLOSED && (RuleDays.areNamed(rule) || rule.getTimes() != null);
    }

    /** Days alone mean all day, but beside a rule without days they are half of it, as in {@code 9am-5pm, Mon-Fri}. */
    private static boolean lacksTimes(Rule rule) {
        return RuleDays.areNamed(rule) && rule.getTimes() == null && rule.getModifier() == null;
    }

    private static boolean lacksDays(Rule rule) {
        return !RuleDays.areNamed(rule) && !rule.isFallBack() && !rule.isTwentyfourseven() && !isOnlyAnException(rule);
    }

    /** The state at a time, as far as it is the same in all {@code zones}. */
    Opening at(long timeNanos, List<ZoneId> zones) {
        Instant time = Instant.ofEpochSecond(0, timeNanos);
        return zones.stream()
                .map(zone -> LocalDateTime.ofInstant(time, zone))
                .map(this::at)
                .reduce(Opening::either)
                .orElse(Opening.UNKNOWN);
    }

    /** The nanoseconds after {@code timeNanos} for which {@link #at} cannot change. */
    long steadyNanos(long timeNanos, List<ZoneId> zones) {
        Instant time = Instant.ofEpochSecond(0, timeNanos);
        long steady = DAY * NANOS_PER_MINUTE;
        for (ZoneId zone : zones) {
            long now = time.atZone(zone).toLocalTime().toNanoOfDay();
            long next = changes()
                    .mapToLong(minute -> Math.floorMod(minute, DAY) * NANOS_PER_MINUTE)
                    .filter(change -> change > now)
                    .min()
                    .orElse(DAY * NANOS_PER_MINUTE);
            steady = Math.min(steady, next - now);
            var shift = zone.getRules().nextTransition(time);
            if (shift != null && shift.getInstant().isBefore(time.plusNanos(steady))) {
                steady = shift.toEpochSecond() * NANOS_PER_SECOND - timeNanos;
            }
        }
        return steady;
    }

    /** The ranges of a local day, in order. A night is split at midnight. */
    List<Range> ranges(LocalDate day) {
        List<Range> ranges = new ArrayList<>();
        int from = 0;
        Opening state = at(day.atStartOfDay());
        IntStream within = changes().map(minute -> Math.floorMod(minute, DAY));
        for (int to :
                IntStream.concat(within, IntStream.of(DAY)).distinct().sorted().toArray()) {
            Opening next = to == DAY ? Opening.CLOSED : at(day.atStartOfDay().plusMinutes(to));
            if (next != state) {
                if (state != Opening.CLOSED) {
                    ranges.add(new Range(HoursSpelling.clock(from), HoursSpelling.clock(to), state));
                }
                from = to;
                state = next;
            }
        }
        return ranges;
    }

    /** The minutes at which the state may change, besides midnight. */
    private IntStream changes() {
        return rules.stream()
                .flatMap(rule -> Stream.ofNullable(rule.getTimes()).flatMap(List::stream))
                .flatMapToInt(span -> IntStream.of(
                        span.getStart(),
                        end(span),
                        isBySun(span) ? SUN_END : end(span),
                        span.isOpenEnded() ? end(span) + OPEN_END : end(span)));
    }

    private Opening at(LocalDateTime time) {

        LocalDate day = time.toLocalDate();
        int minute = time.getHour() * HOUR + time.getMinute();
        Opening today = possible(day, minute)
                .map(state -> state.orElse(Opening.CLOSED))
                .reduce(Opening::either)
                .orElseThrow();
        return possible(day.minusDays(1), minute + DAY)
                .map(night -> night.filter(state -> state != Opening.UNKNOWN || today != Opening.OPEN)
                        .orElse(today))
                .reduce(Opening::either)
                .orElseThrow();
    }

    /** The state for each set of holidays that the day may be. A set has a bit for each of {@link #holidays}. */
    private Stream<Optional<Opening>> possible(LocalDate day, int minute) {
        return IntStream.range(0, 1 << holidays.size())
                .mapToObj(set -> on(
                        day,
                        minute,
                        kind -> kind.includes(place, day).orElse((set & (1 << holidays.indexOf(kind))) != 0)));
    }

    /** The state by the rules for {@code day}; empty if none of their ranges has the minute. */
    private Optional<Opening> on(LocalDate day, int minute, Predicate<HolidayKind> holds) {
        Optional<Opening> state = Optional.empty();
        for (int i = 0; i < rules.size(); i++) {
            Rule rule = rules.get(i);
            if (!RuleDays.include(rule, day, holds) || (rule.isFallBack() && (state.isPresent() || minute >= DAY))) {
                continue;
            }
            if (replacesTheDay(i)) {
                state = Optional.empty();
            }
            Opening range = range(rule, minute);
            if (range == Opening.OPEN) {
                state = Optional.of(meaning(rule));
            } else if (range == Opening.UNKNOWN) {
                state = Optional.of(meaning(rule).either(state.orElse(Opening.CLOSED)));
            }
        }
        return state;
    }

    private boolean replacesTheDay(int index) {
        Rule rule = rules.get(index);
        if (meaning(rule) == Opening.CLOSED) {
            return rule.getTimes() == null;
        }
        return !rule.isAdditive()
                && (RuleDays.areNamed(rule) || index == 0 || !RuleDays.areNamed(rules.get(index - 1)));
    }

    /** A comment without {@code open} or {@code off} is a condition that no program can check. */
    private static Opening meaning(Rule rule) {
        RuleModifier modifier = rule.getModifier();
        if (rule.getComment() != null || (modifier != null && modifier.getModifier() == null)) {
            return Opening.UNKNOWN;
        }
        return modifier == null
                ? Opening.OPEN
                : switch (modifier.getModifier()) {
                    case OPEN -> Opening.OPEN;
                    case CLOSED, OFF -> Opening.CLOSED;
                    case UNKNOWN -> Opening.UNKNOWN;
                };
    }

    /** {@code OPEN} if one of the rule's ranges has the minute, {@code UNKNOWN} if one may. */
    private static Opening range(Rule rule, int minute) {
        if (rule.getTimes() == null) {
            return minute < DAY ? Opening.OPEN : Opening.CLOSED;
        }
        boolean isPossible = false;
        for (TimeSpan span : rule.getTimes()) {
            int from = span.getStart();
            int to = end(span);
            if (isBySun(span)) {
                isPossible |= isPossibleBySun(span, minute);
            } else if (from <= minute && minute < to) {
                return Opening.OPEN;
            } else {
                isPossible |= span.isOpenEnded() && to <= minute && minute < to + OPEN_END;
            }
        }
        return isPossible ? Opening.UNKNOWN : Opening.CLOSED;
    }

    private static int end(TimeSpan span) {
        if (!hasEnd(span)) {
            return span.getStart();
        }
        return span.getEnd() + (span.getEnd() <= span.getStart() ? DAY : 0);
    }

    private static boolean isBySun(TimeSpan span) {
        return span.getStartEvent() != null || span.getEndEvent() != null;
    }

    private static boolean isPossibleBySun(TimeSpan span, int minute) {
        return minute < SUN_END && (span.getStartEvent() != null || span.getStart() <= minute);
    }
}

package io.windlass.features.places;

import ch.poole.openinghoursparser.Holiday;
import ch.poole.openinghoursparser.Rule;
import io.windlass.base.geo.Coordinates;
import io.windlass.features.places.geo.HolidayCalendar;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A selector of opening hours such as {@code SH} or {@code PH -1 day}. */
record HolidayKind(boolean isPublic, int offsetDays) {
    static HolidayKind of(Holiday holiday) {
        return new HolidayKind(holiday.getType() == Holiday.Type.PH, holiday.getOffset());
    }

    static List<HolidayKind> in(List<Rule> rules) {
        return rules.stream()
                .flatMap(rule -> Stream.ofNullable(rule.getHolidays()).flatMap(List::stream))
                .map(HolidayKind::of)
                .distinct()
                .toList();
    }

    /** Whether it selects a day; empty if that is not known, as for all school holidays. */
    Optional<Boolean> includes(Coordinates place, LocalDate day) {
        return isPublic ? HolidayCalendar.isHoliday(place, day.minusDays(offsetDays)) : Optional.empty();
    }
}

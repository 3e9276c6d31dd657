package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Asks for the opening hours of a business in the next seven days, as searches evaluate them. */
record ShowWeek(Business.Id id) implements Question<Businesses> {
    private static final int DAYS = 7;

    /** The answer. */
    record Week(
            @Property("Whether the business is open now.") Opening opening,

            @Property("Seven days from today; empty unless the business has understood hours.")
            List<Day> days)
            implements RecordDocument {}

    /** A day in the business's time zone. */
    record Day(
            @Property(value = "The local date.", example = "2027-07-05")
            LocalDate date,

            @Property("The times at which the business is open, or may be.")
            List<OpeningHours.Range> ranges) {}

    @Override
    public Finding<Businesses> ask(Businesses committed, Moment now) {
        return new Finding.Found<>(committed
                .find(id)
                .map(found -> Answer.done(week(found.business().details(), now)))
                .orElseGet(() -> Answer.rejected(PlacesRejection.BUSINESS_NOT_FOUND)));
    }

    private static Week week(Business.Details details, Moment now) {
        Optional<OpeningHours> hours = details.openingHours();
        if (hours.isEmpty()) {
            return new Week(Opening.UNKNOWN, List.of());
        }
        List<ZoneId> zones = Openings.zones(details);
        LocalDate today = LocalDate.ofInstant(
                Instant.ofEpochSecond(0, now.timeNanos()), zones.isEmpty() ? ZoneOffset.UTC : zones.get(0));
        return new Week(
                hours.get().at(now.timeNanos(), zones),
                today.datesUntil(today.plusDays(DAYS))
                        .map(date -> new Day(date, hours.get().ranges(date)))
                        .toList());
    }
}

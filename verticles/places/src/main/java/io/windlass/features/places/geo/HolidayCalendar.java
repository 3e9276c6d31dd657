package io.windlass.features.places.geo;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.geo.TimeZoneMap;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * The public holidays of the country of each time zone.
 *
 * <p>{@code scripts/holidays} writes the data, a line for each country: a mark for each day from 2026 on, then its
 * zones, separated by spaces. {@code H} is a holiday, {@code .} is none, and {@code ?} is one in some regions, or
 * near an estimated date.
 */
public final class HolidayCalendar {
    private static final long FIRST_DAY = LocalDate.of(2026, 1, 1).toEpochDay();
    private static final Map<String, String> MARKS = load();

    private HolidayCalendar() {}

    /** Whether a day is a public holiday at a place; empty if that is not known. */
    public static Optional<Boolean> isHoliday(Coordinates place, LocalDate day) {
        long index = day.toEpochDay() - FIRST_DAY;
        return TimeZoneMap.WORLD.zones(place).stream()
                .map(zone -> MARKS.getOrDefault(zone.getId(), ""))
                .map(marks -> index >= 0 && index < marks.length() ? marks.charAt((int) index) : '?')
                .reduce((one, other) -> one.equals(other) ? one : '?')
                .filter(mark -> mark != '?')
                .map(mark -> mark == 'H');
    }

    private static Map<String, String> load() {
        Map<String, String> marks = new HashMap<>();
        try (InputStream in = new GZIPInputStream(HolidayCalendar.class.getResourceAsStream("holidays.gz"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(line -> {
                String[] words = line.split(" ", -1);
                Stream.of(words).skip(1).forEach(zone -> marks.put(zone, words[0]));
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return marks;
    }
}

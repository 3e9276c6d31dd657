package io.windlass.server.imports.places;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.features.places.PlacesFeature;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the opening hours of a record. */
final class EntryHours {
    private static final Pattern CLOCK = Pattern.compile("([0-9]{2})([0-9]{2})");
    private static final List<String> DAYS = List.of("Mo", "Tu", "We", "Th", "Fr", "Sa", "Su");

    private EntryHours() {}

    /** The hours as one text. */
    static Optional<String> of(Entry entry, ColumnMap columns) {
        return columns.names(BusinessField.HOURS).stream()
                .map(name -> entry.at(name).stream().flatMap(EntryHours::rules).toList())
                .map(PlacesFeature::joinHours)
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    private static Stream<String> rules(Object value) {
        if (!(value instanceof JsonObject object)) {
            return Stream.of(value.toString().strip());
        }
        if (object.getValue("open") instanceof JsonArray ranges) {
            return Stream.of(ranges.stream()
                    .filter(JsonObject.class::isInstance)
                    .map(range -> range((JsonObject) range))
                    .collect(Collectors.joining(", ")));
        }
        return object.stream()
                .filter(day -> !(day.getValue() instanceof Boolean))
                .map(day -> day.getKey() + " " + times(day.getValue()));
    }

    private static String times(Object value) {
        if (value instanceof JsonArray ranges) {
            return ranges.isEmpty()
                    ? "off"
                    : ranges.stream().map(String::valueOf).collect(Collectors.joining(","));
        }
        return value == null || value.toString().isBlank() ? "unknown" : value.toString();
    }

    /** Yelp's API counts days from Monday as 0, and writes {@code 1730}. */
    private static String range(JsonObject range) {
        Object day = range.getValue("day");
        boolean isDay = day instanceof Integer number && number >= 0 && number < DAYS.size();
        String times = range.getValue("start") + "-" + range.getValue("end");
        return (isDay ? DAYS.get((Integer) day) : "day " + day)
                + " "
                + CLOCK.matcher(times).replaceAll("$1:$2");
    }
}

package io.windlass.server.imports.places;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.geo.TimeZoneMap;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the two-letter code (ISO 3166) of a country. */
final class Countries {
    private static final Map<String, String> CODES = load();

    private Countries() {}

    /** The country with this code, English name or time zone. */
    static Optional<String> named(String name) {
        return Optional.ofNullable(CODES.get(BusinessField.letters(name)));
    }

    /** The countries that a place may be in: none at sea, and several at a border. */
    static Stream<String> at(Coordinates place) {
        return TimeZoneMap.WORLD.zones(place).stream().flatMap(zone -> named(zone.getId()).stream());
    }

    private static Map<String, String> load() {
        Map<String, String> codes = new HashMap<>(Map.of("uk", "GB", "unitedstatesofamerica", "US"));
        try (InputStream in = Countries.class.getResourceAsStream("countries.txt")) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .forEach(line -> {
                        List<String> words = List.of(line.split(" ", -1));
                        Locale country =
                                new Locale.Builder().setRegion(words.get(0)).build();
                        Stream.concat(
                                        words.stream(),
                                        Stream.of(country.getISO3Country(), country.getDisplayCountry(Locale.ENGLISH)))
                                .forEach(name -> codes.put(BusinessField.letters(name), country.getCountry()));
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return codes;
    }
}

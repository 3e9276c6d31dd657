package io.windlass.base.geo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.ZoneId;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeZoneMapTest {
    @ParameterizedTest
    @CsvSource({
        "40.4168, -3.7038, Europe/Madrid",
        "48.8566, 2.3522, Europe/Paris",
        "40.7128, -74.006, America/New_York",
        "28.6139, 77.209, Asia/Kolkata",
        "30.5728, 104.0668, Asia/Shanghai",
        "-34.9285, 138.6007, Australia/Adelaide",
        "33.4484, -112.074, America/Phoenix",
        "-18.1416, 178.4419, Pacific/Fiji",
        "41.9022, 12.4539, Europe/Rome Europe/Vatican",
        "42.0355, -8.6467, Europe/Lisbon Europe/Madrid",
        "30, -40, ''",
        "90, 180, ''"
    })
    void aPlaceHasItsZoneOrThoseOfItsBorder(double latitude, double longitude, String zones) {
        assertEquals(
                zones,
                TimeZoneMap.WORLD.zones(Coordinates.ofDegrees(latitude, longitude)).stream()
                        .map(ZoneId::getId)
                        .sorted()
                        .collect(Collectors.joining(" ")));
    }
}

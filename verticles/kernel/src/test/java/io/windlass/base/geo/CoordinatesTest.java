package io.windlass.base.geo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.kernel.feature.contract.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CoordinatesTest {
    private static final Coordinates PALERMO = Coordinates.ofDegrees(38.115556, 13.361389);
    private static final Coordinates CATANIA = Coordinates.ofDegrees(37.502669, 15.087269);

    /** Redis keeps 26 of the 32 bits of each half of a geohash. */
    private static final double REDIS_ROUNDING_METRES = 0.6;

    /** Twice the rounding of a geohash. */
    private static final double ROUNDING_METRES = 0.02;

    @Test
    void distancesAreThoseOfRedis() {
        // The example in the documentation of GEODIST.
        assertEquals(166_274.1516, PALERMO.metresTo(CATANIA), REDIS_ROUNDING_METRES);
        assertEquals(PALERMO.metresTo(CATANIA), CATANIA.metresTo(PALERMO), 1e-6);
        assertEquals(0, PALERMO.metresTo(PALERMO));
    }

    @Seeds(20)
    void distancesFollowTheTextbook(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 1_000; i++) {
            Coordinates one = Places.anywhere(random);
            Coordinates other = random.nextBoolean()
                    ? Places.anywhere(random)
                    : Places.near(one, Math.pow(10, random.nextInt(7)), random);
            assertEquals(textbook(one, other), one.metresTo(other), ROUNDING_METRES);
        }
    }

    @Test
    void theWayAcrossTheAntimeridianIsTheShortOne() {
        Coordinates west = Coordinates.ofDegrees(0, -179.9995);
        Coordinates east = Coordinates.ofDegrees(0, 179.9995);
        assertEquals(111.2, west.metresTo(east), 0.1);
        assertEquals(0, Coordinates.ofDegrees(10, 180).metresTo(Coordinates.ofDegrees(10, -180)));
    }

    @Test
    void allLongitudesMeetAtThePoles() {
        assertEquals(0, Coordinates.ofDegrees(90, 10).metresTo(Coordinates.ofDegrees(90, -100)), ROUNDING_METRES);
        assertEquals(
                Math.PI * Sphere.RADIUS_METRES,
                Coordinates.ofDegrees(90, 0).metresTo(Coordinates.ofDegrees(-90, 0)),
                ROUNDING_METRES);
    }

    @Test
    void aGeohashIsWrittenAsEverywhere() {
        // The example in the documentation of GEOHASH, and that of the inventor of geohashes.
        assertEquals("sqc8b49rny", Geohash.text(PALERMO.geohash(), 10));
        assertEquals(
                "u4pruydqqvj",
                Geohash.text(Coordinates.ofDegrees(57.64911, 10.40744).geohash(), 11));
    }

    @Test
    void coordinatesSurvivePacking() {
        Coordinates place = new Coordinates(-900_000_000, -1_800_000_000);
        assertEquals(place, Coordinates.ofPacked(place.packed()));
        assertEquals(CATANIA, Coordinates.ofPacked(CATANIA.packed()));
    }

    @Test
    void degreesOutOfRangeAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> Coordinates.ofDegrees(90.1, 0));
        assertThrows(IllegalArgumentException.class, () -> Coordinates.ofDegrees(0, -180.1));
        assertThrows(IllegalArgumentException.class, () -> Coordinates.ofDegrees(Double.NaN, 0));
    }

    private static double textbook(Coordinates one, Coordinates other) {
        double latitude = Math.toRadians(one.latitude());
        double otherLatitude = Math.toRadians(other.latitude());
        double height = Math.sin((otherLatitude - latitude) / 2);
        double aside = Math.sin(Math.toRadians(other.longitude() - one.longitude()) / 2);
        double haversine = height * height + Math.cos(latitude) * Math.cos(otherLatitude) * aside * aside;
        return 2 * Sphere.RADIUS_METRES * Math.asin(Math.sqrt(Math.min(1, haversine)));
    }
}

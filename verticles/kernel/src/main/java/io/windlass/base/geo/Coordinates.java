package io.windlass.base.geo;

/**
 * A place on the globe, in WGS 84 degrees with 7 decimals: 11 millimetres at the equator.
 *
 * @param latitudeUnits ten-millionths of a degree, from -900,000,000 (south) to 900,000,000
 * @param longitudeUnits ten-millionths of a degree, from -1,800,000,000 (west) to 1,800,000,000
 */
public record Coordinates(int latitudeUnits, int longitudeUnits) {
    /** The number of units per degree. */
    public static final int UNITS_PER_DEGREE = 10_000_000;

    /** The highest latitude, in degrees. */
    public static final int LATITUDE_MAX = 90;

    /** The highest longitude, in degrees. */
    public static final int LONGITUDE_MAX = 180;

    /**
     * The place at a latitude and longitude in degrees, to the nearest unit.
     *
     * @throws IllegalArgumentException if a value is not a number or out of range
     */
    public static Coordinates ofDegrees(double latitude, double longitude) {
        return new Coordinates(units("latitude", latitude, LATITUDE_MAX), units("longitude", longitude, LONGITUDE_MAX));
    }

    /** Unpacks a result of {@link #packed}. */
    public static Coordinates ofPacked(long packed) {
        return new Coordinates((int) (packed >> Integer.SIZE), (int) packed);
    }

    /** Packs both coordinates into a {@code long}, with the latitude in the upper 32 bits. */
    public long packed() {
        return (long) latitudeUnits << Integer.SIZE | Integer.toUnsignedLong(longitudeUnits);
    }

    /** The latitude in degrees. */
    public double latitude() {
        return (double) latitudeUnits / UNITS_PER_DEGREE;
    }

    /** The longitude in degrees. */
    public double longitude() {
        return (double) longitudeUnits / UNITS_PER_DEGREE;
    }

    /** The geohash with all 64 bits; each place has its own. */
    public long geohash() {
        return Geohash.of(this);
    }

    /**
     * The distance to another place along the surface, in metres; use {@link Centre} for many
     * distances.
     */
    public double metresTo(Coordinates other) {
        return new Centre(this).metresTo(other);
    }

    private static int units(String name, double degrees, int degreesMax) {
        // Written so that a NaN is refused as well.
        if (!(StrictMath.abs(degrees) <= degreesMax)) {
            throw new IllegalArgumentException(
                    name + " is from -" + degreesMax + " to " + degreesMax + ", not " + degrees);
        }
        return (int) StrictMath.rint(degrees * UNITS_PER_DEGREE);
    }
}

package io.windlass.base.geo;

/**
 * Geohashes (G. Niemeyer, 2008) with all 64 bits: the bits of longitude and latitude interleaved,
 * the highest bit of the longitude first. Five bits are a character of the text.
 *
 * <p>Both halves count from the south-west corner of the map in steps of 360 / 2^32 and 180 / 2^32
 * degrees, which is finer than {@link Coordinates}.
 */
public final class Geohash {
    /** The number of bits of a character. */
    public static final int CHARACTER_BITS = 5;

    /** The maximum text length; the last 4 bits do not fill a character. */
    public static final int LENGTH_MAX = Long.SIZE / CHARACTER_BITS;

    private static final String CHARACTERS = "0123456789bcdefghjkmnpqrstuvwxyz";

    private static final long STEPS = 1L << Integer.SIZE;

    private Geohash() {}

    public static long of(Coordinates place) {
        return of(across(place), up(place));
    }

    /** The steps of longitude from the antimeridian, unsigned. */
    public static int across(Coordinates place) {
        return steps(place.longitudeUnits(), Coordinates.LONGITUDE_MAX);
    }

    /** The steps of latitude from the south pole, unsigned. */
    public static int up(Coordinates place) {
        return place.latitudeUnits() == Coordinates.LATITUDE_MAX * Coordinates.UNITS_PER_DEGREE
                // The pole is the upper edge of the last step.
                ? -1
                : steps(place.latitudeUnits(), Coordinates.LATITUDE_MAX);
    }

    /** The geohash of two unsigned numbers of steps. */
    public static long of(int across, int up) {
        return spread(across) << 1 | spread(up);
    }

    /** The steps of longitude from the antimeridian, unsigned. */
    public static int across(long geohash) {
        return gather(geohash >>> 1);
    }

    /** The steps of latitude from the south pole, unsigned. */
    public static int up(long geohash) {
        return gather(geohash);
    }

    /** The first characters of the text of a geohash. */
    public static String text(long geohash, int length) {
        StringBuilder text = new StringBuilder(length);
        for (int i = 1; i <= length; i++) {
            int character = (int) (geohash >>> (Long.SIZE - CHARACTER_BITS * i));
            text.append(CHARACTERS.charAt(character & (CHARACTERS.length() - 1)));
        }
        return text.toString();
    }

    private static int steps(int units, int degreesMax) {
        long half = (long) degreesMax * Coordinates.UNITS_PER_DEGREE;
        // 180 degrees east wraps around to the antimeridian: the cast drops the highest bit.
        return (int) ((units + half) * (STEPS / 2) / half);
    }

    /** Puts a zero before each bit (Hacker's Delight, section 7-2). */
    private static long spread(int bits) {
        long spread = Integer.toUnsignedLong(bits);
        spread = (spread | spread << 16) & 0x0000ffff0000ffffL;
        spread = (spread | spread << 8) & 0x00ff00ff00ff00ffL;
        spread = (spread | spread << 4) & 0x0f0f0f0f0f0f0f0fL;
        spread = (spread | spread << 2) & 0x3333333333333333L;
        return (spread | spread << 1) & 0x5555555555555555L;
    }

    /** Takes every second bit, the lowest one included. */
    private static int gather(long bits) {
        long gathered = bits & 0x5555555555555555L;
        gathered = (gathered | gathered >>> 1) & 0x3333333333333333L;
        gathered = (gathered | gathered >>> 2) & 0x0f0f0f0f0f0f0f0fL;
        gathered = (gathered | gathered >>> 4) & 0x00ff00ff00ff00ffL;
        gathered = (gathered | gathered >>> 8) & 0x0000ffff0000ffffL;
        return (int) (gathered | gathered >>> 16);
    }
}

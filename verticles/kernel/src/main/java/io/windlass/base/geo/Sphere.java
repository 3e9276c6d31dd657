package io.windlass.base.geo;

/**
 * Spherical trigonometry with the earth radius of Redis, so that distances match those of Redis.
 *
 * <p>Distances are compared as haversines, sin²(angle / 2): they grow with the distance and need no
 * inverse function.
 */
public final class Sphere {
    public static final double RADIUS_METRES = 6_372_797.560856;

    /**
     * Up to this angle in radians, a few terms of the series are exact to the last bits. Factors
     * are constants, since a division takes as long as ten multiplications.
     */
    private static final double SMALL = 0.1;

    /** The corresponding threshold for a haversine: about 640 km. */
    private static final double SMALL_HAVERSINE = 0.0025;

    private Sphere() {}

    /** The distance along the surface that belongs to a haversine, in metres. */
    public static double metres(double haversine) {
        if (haversine < SMALL_HAVERSINE) {
            return 2 * RADIUS_METRES * StrictMath.sqrt(haversine) * arcsineFactor(haversine);
        }
        return 2 * RADIUS_METRES * StrictMath.asin(StrictMath.sqrt(StrictMath.min(1, haversine)));
    }

    /** The arcsine of a small number, divided by the number; {@code square} is its square. */
    private static double arcsineFactor(double square) {
        double series = 35.0 / 1_152 + square * (63.0 / 2_816);
        series = 5.0 / 112 + square * series;
        series = 3.0 / 40 + square * series;
        return 1 + square * (1.0 / 6 + square * series);
    }

    /** The haversine of a distance along the surface; 1 from half the circumference on. */
    public static double haversineOfMetres(double metres) {
        double angle = metres / RADIUS_METRES;
        return angle >= StrictMath.PI ? 1 : haversine(angle);
    }

    /** The haversine of an angle in radians. */
    public static double haversine(double angle) {
        double square = angle * angle;
        if (square < SMALL * SMALL) {
            double series = 1 - square * (1.0 / 56) * (1 - square * (1.0 / 90));
            return square * 0.25 * (1 - square * (1.0 / 12) * (1 - square * (1.0 / 30) * series));
        }
        double sine = StrictMath.sin(angle / 2);
        return sine * sine;
    }

    /** The sine of an angle in radians. */
    public static double sine(double angle) {
        double square = angle * angle;
        if (square < SMALL * SMALL) {
            double series = 1 - square * (1.0 / 42) * (1 - square * (1.0 / 72));
            return angle * (1 - square * (1.0 / 6) * (1 - square * (1.0 / 20) * series));
        }
        return StrictMath.sin(angle);
    }
}

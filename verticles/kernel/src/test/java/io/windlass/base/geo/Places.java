package io.windlass.base.geo;

import java.util.Random;

/** Places for tests; the poles and the antimeridian are among them more often than by chance. */
public final class Places {
    private static final double METRES_PER_DEGREE = 111_226;

    private Places() {}

    public static Coordinates anywhere(Random random) {
        double latitude = random.nextDouble(-90, 90);
        double longitude = random.nextDouble(-180, 180);
        return switch (random.nextInt(6)) {
            case 0 -> Coordinates.ofDegrees(Math.signum(latitude) * 89.99, longitude);
            case 1 -> Coordinates.ofDegrees(latitude, Math.signum(longitude) * 179.999);
            case 2 -> Coordinates.ofDegrees(Math.signum(latitude) * 90, longitude);
            default -> Coordinates.ofDegrees(latitude, longitude);
        };
    }

    /** A random place within about {@code metres} of {@code place}. */
    public static Coordinates near(Coordinates place, double metres, Random random) {
        double degrees = metres / METRES_PER_DEGREE;
        double latitude = place.latitude() + random.nextDouble(-degrees, degrees);
        double narrower = Math.max(1e-3, Math.cos(Math.toRadians(place.latitude())));
        double longitude = place.longitude() + random.nextDouble(-degrees, degrees) / narrower;
        return Coordinates.ofDegrees(Math.max(-90, Math.min(90, latitude)), Math.IEEEremainder(longitude, 360));
    }
}

package io.windlass.perf.bench.load;

import io.windlass.base.geo.Coordinates;
import java.util.Random;

/**
 * Generates points like those of a city of 40 by 40 km: most lie in neighbourhoods, which thin out
 * towards the edge.
 */
public final class DensePlaces {
    private static final int NEIGHBOURHOODS = 200;
    private static final double SHARE = 0.6;
    private static final double CITY_KM = 40;
    private static final double SPREAD_KM = 8;
    private static final double NEIGHBOURHOOD_KM = 0.6;
    private static final double LATITUDE = 48.85;
    private static final double LONGITUDE = 2.35;
    private static final double KM_PER_DEGREE = 111.2;
    private static final double KM_PER_DEGREE_EAST = 73.2;

    private DensePlaces() {}

    public static Coordinates[] of(int count, Random random) {
        double[][] middles = new double[NEIGHBOURHOODS][];
        for (int i = 0; i < middles.length; i++) {
            middles[i] = near(new double[2], SPREAD_KM, random);
        }
        Coordinates[] places = new Coordinates[count];
        for (int i = 0; i < count; i++) {
            double[] place = random.nextDouble() < SHARE
                    ? near(middles[random.nextInt(middles.length)], NEIGHBOURHOOD_KM, random)
                    : new double[] {(random.nextDouble() - 0.5) * CITY_KM, (random.nextDouble() - 0.5) * CITY_KM};
            places[i] = Coordinates.ofDegrees(
                    LATITUDE + place[1] / KM_PER_DEGREE, LONGITUDE + place[0] / KM_PER_DEGREE_EAST);
        }
        return places;
    }

    private static double[] near(double[] middle, double spread, Random random) {
        return new double[] {middle[0] + random.nextGaussian() * spread, middle[1] + random.nextGaussian() * spread};
    }
}

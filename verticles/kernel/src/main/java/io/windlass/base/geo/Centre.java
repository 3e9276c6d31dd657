package io.windlass.base.geo;

/**
 * The origin of a search. Computes distances from one place to many geohashes and cells, as
 * haversines.
 *
 * <p>With a the difference of the latitudes and b that of the longitudes, the haversine of a
 * distance is hav(a) + cos(latitude) * cos(other latitude) * hav(b) (R. Sinnott, Virtues of the
 * Haversine, 1984). Each term is bounded separately over a cell, so the poles and the antimeridian
 * need no special case.
 */
public final class Centre {
    private static final long MAP = 1L << Integer.SIZE;
    private static final double ACROSS = 2 * StrictMath.PI / MAP;
    private static final double UP = StrictMath.PI / MAP;

    /** A relative margin that widens bounds by more than any rounding error. */
    private static final double ROUNDING = 1e-12;

    private final int across;
    private final long up;
    private final double sine;
    private final double cosine;

    /** Measures from a place. */
    public Centre(Coordinates place) {
        across = Geohash.across(place);
        up = Integer.toUnsignedLong(Geohash.up(place));
        double latitude = up * UP - StrictMath.PI / 2;
        sine = StrictMath.sin(latitude);
        cosine = StrictMath.cos(latitude);
    }

    /** The distance to a place along the surface, in metres. */
    public double metresTo(Coordinates place) {
        return Sphere.metres(haversine(Geohash.across(place), Geohash.up(place)));
    }

    /** The haversine of the distance to a geohash. */
    public double haversine(long geohash) {
        return haversine(Geohash.across(geohash), Geohash.up(geohash));
    }

    /** The haversine of the distance to a place, given in steps of longitude and latitude. */
    public double haversine(int otherAcross, int otherUp) {
        // The difference of two ints is the shorter way round, across the antimeridian as well.
        double aside = Sphere.haversine((otherAcross - across) * ACROSS);
        double upwards = (Integer.toUnsignedLong(otherUp) - up) * UP;
        double height = Sphere.haversine(upwards);
        return height + cosine * cosine(upwards, height) * aside;
    }

    /** A lower bound on the haversine of the distance to any place in {@code cell}. */
    public double nearest(Cell cell) {
        long south = cell.up();
        long north = south + cell.height();
        double height = Sphere.haversine(Math.max(0, Math.max(south - up, up - north)) * UP);
        double aside = Sphere.haversine(asideMin(cell) * ACROSS);
        // The edge nearer to a pole is the shorter one.
        double shrunk = cosine(isNorthern(south, north) ? north : south);
        return (height + cosine * shrunk * aside) * (1 - ROUNDING);
    }

    /** An upper bound on the haversine of the distance to any place in {@code cell}. */
    public double farthest(Cell cell) {
        long south = cell.up();
        long north = south + cell.height();
        double height = Sphere.haversine(Math.max(up - south, north - up) * UP);
        double aside = Sphere.haversine(asideMax(cell) * ACROSS);
        boolean hasEquator = south < MAP / 2 && north > MAP / 2;
        double widest = hasEquator ? 1 : cosine(isNorthern(south, north) ? south : north);
        return (height + cosine * widest * aside) * (1 + ROUNDING);
    }

    private static boolean isNorthern(long south, long north) {
        return south + north > MAP;
    }

    /** The steps of longitude to a cell; 0 if the centre's meridian goes through it. */
    private long asideMin(Cell cell) {
        long behindWest = (Integer.toUnsignedLong(across) - cell.across()) & (MAP - 1);
        return behindWest < cell.width() ? 0 : Math.min(behindWest - cell.width(), MAP - behindWest);
    }

    /** The steps of longitude to the farther edge of a cell, or half the way round. */
    private long asideMax(Cell cell) {
        long opposite = (across + MAP / 2 - cell.across()) & (MAP - 1);
        if (opposite < cell.width()) {
            return MAP / 2;
        }
        long toWest = Math.abs((long) (int) (cell.across() - across));
        long toEast = Math.abs((long) (int) (cell.across() + cell.width() - across));
        return Math.max(toWest, toEast);
    }

    /** The cosine of a latitude, given by its steps from the south pole. */
    private double cosine(long steps) {
        double upwards = (steps - up) * UP;
        return Math.max(0, cosine(upwards, Sphere.haversine(upwards)));
    }

    /** The cosine of the centre's latitude plus the angle {@code upwards}. */
    private double cosine(double upwards, double haversine) {
        return cosine * (1 - 2 * haversine) - sine * Sphere.sine(upwards);
    }
}

package io.windlass.features.places.geo;

import io.windlass.base.geo.Cell;
import io.windlass.base.geo.Coordinates;
import io.windlass.base.geo.Geohash;

/**
 * The places between two meridians and two parallels, edges included, in the steps of {@link
 * Geohash}. It may cross the antimeridian.
 *
 * @param across the western edge
 * @param width the steps from there to the eastern edge
 */
public record Rectangle(long across, long width, long south, long north) {
    private static final long LAST = (1L << Integer.SIZE) - 1;

    /** The whole map. */
    public static final Rectangle WORLD = new Rectangle(0, LAST, 0, LAST);

    /** The rectangle that reaches eastwards and northwards from one corner to the other. */
    public static Rectangle of(Coordinates southWest, Coordinates northEast) {
        long west = Integer.toUnsignedLong(Geohash.across(southWest));
        long east = Integer.toUnsignedLong(Geohash.across(northEast));
        boolean isAround = west == east && southWest.longitudeUnits() < northEast.longitudeUnits();
        return new Rectangle(
                west,
                isAround ? LAST : (east - west) & LAST,
                Integer.toUnsignedLong(Geohash.up(southWest)),
                Integer.toUnsignedLong(Geohash.up(northEast)));
    }

    /** The place halfway between the edges. */
    public Coordinates middle() {
        long geohash = Geohash.of((int) (across + width / 2), (int) ((south + north) / 2));
        Cell point = new Cell(geohash, Long.SIZE);
        return new Coordinates(point.south(), point.west());
    }

    boolean contains(long geohash) {
        long up = Integer.toUnsignedLong(Geohash.up(geohash));
        return south <= up && up <= north && ((Geohash.across(geohash) - across) & LAST) <= width;
    }

    /** Whether some place of {@code cell} is in the rectangle. */
    boolean touches(Cell cell) {
        return cell.up() <= north
                && cell.up() + cell.height() > south
                && (((cell.across() - across) & LAST) <= width || ((across - cell.across()) & LAST) < cell.width());
    }

    /** Whether all places of {@code cell} are in the rectangle. */
    boolean covers(Cell cell) {
        return cell.up() >= south
                && cell.up() + cell.height() - 1 <= north
                && (width == LAST || ((cell.across() - across) & LAST) + cell.width() - 1 <= width);
    }
}

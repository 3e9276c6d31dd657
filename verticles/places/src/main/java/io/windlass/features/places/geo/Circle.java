package io.windlass.features.places.geo;

import io.windlass.base.geo.Cell;
import io.windlass.base.geo.Coordinates;
import io.windlass.base.geo.Geohash;
import io.windlass.base.geo.Sphere;
import java.util.ArrayList;
import java.util.List;

/**
 * All places within a radius of a centre.
 *
 * @param radiusMetres measured along the surface; half the circumference or more covers the whole
 *     globe
 */
public record Circle(Coordinates centre, double radiusMetres) {
    /** The maximum number of cells in a cover; more than intersect a circle of their own size. */
    private static final int COVER_MAX = 12;

    private static final long MAP = 1L << Integer.SIZE;

    /** The whole globe, around a place. */
    public static Circle globe(Coordinates centre) {
        return new Circle(centre, StrictMath.PI * Sphere.RADIUS_METRES);
    }

    /**
     * Covers the circle's bounding box with at most {@link #COVER_MAX} equal cells, as small as
     * possible.
     *
     * @param step the prefix length of the cells is a multiple of this
     */
    List<Cell> cover(int step) {
        Box box = box();
        int bits = 0;
        while (bits + step <= Long.SIZE && box.cells(bits + step) <= COVER_MAX) {
            bits += step;
        }
        return box.cover(bits);
    }

    private Box box() {
        double radius = radiusMetres / Sphere.RADIUS_METRES;
        double latitude = StrictMath.toRadians(centre.latitude());
        long geohash = centre.geohash();
        long up = Integer.toUnsignedLong(Geohash.up(geohash));
        long across = Integer.toUnsignedLong(Geohash.across(geohash));
        long height = steps(radius / StrictMath.PI);
        long south = Math.max(0, up - height);
        long north = Math.min(MAP - 1, up + height);
        boolean hasPole = StrictMath.abs(latitude) + radius >= StrictMath.PI / 2;
        double aside = hasPole ? StrictMath.PI : StrictMath.asin(StrictMath.sin(radius) / StrictMath.cos(latitude));
        long width = steps(aside / StrictMath.PI / 2);
        return width >= MAP / 2
                ? new Box(0, MAP - 1, south, north)
                : new Box(across - width, across + width, south, north);
    }

    /** Converts a fraction of the full range to steps, adding two as a margin for rounding. */
    private static long steps(double part) {
        return (long) (StrictMath.min(1, part) * MAP) + 2;
    }

    /**
     * A rectangle in steps, all edges included.
     *
     * @param west may be negative, and {@code east} beyond the map, if the box crosses the
     *     antimeridian
     */
    private record Box(long west, long east, long south, long north) {
        /** Counts the cells of {@code bits} bits that intersect the box. */
        long cells(int bits) {
            Cell cell = new Cell(0, bits);
            return columns(cell) * rows(cell);
        }

        List<Cell> cover(int bits) {
            Cell cell = new Cell(0, bits);
            List<Cell> cells = new ArrayList<>();
            for (long row = 0; row < rows(cell); row++) {
                for (long column = 0; column < columns(cell); column++) {
                    long across = (west & -cell.width()) + column * cell.width();
                    long up = (south & -cell.height()) + row * cell.height();
                    cells.add(new Cell(Geohash.of((int) across, (int) up), bits));
                }
            }
            return cells;
        }

        /** Counts the columns; if the box wraps around the globe, no column counts twice. */
        private long columns(Cell cell) {
            long columns = Math.floorDiv(east, cell.width()) - Math.floorDiv(west, cell.width());
            return Math.min(columns + 1, MAP / cell.width());
        }

        private long rows(Cell cell) {
            return north / cell.height() - south / cell.height() + 1;
        }
    }
}

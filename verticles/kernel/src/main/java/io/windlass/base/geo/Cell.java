package io.windlass.base.geo;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of the map whose geohashes begin with the same bits: a rectangle of degrees.
 *
 * @param geohash the lowest geohash in the cell
 * @param bits the length of the common prefix, from 0 (the whole map) to 64
 */
public record Cell(long geohash, int bits) {
    /** The whole map. */
    public static final Cell MAP = new Cell(0, 0);

    /** The geohash's text, with as many characters as all places in the cell share. */
    public String text() {
        return Geohash.text(geohash, bits / Geohash.CHARACTER_BITS);
    }

    /** The latitude of the lower edge, in units of {@link Coordinates}. */
    public int south() {
        return units(up(), Coordinates.LATITUDE_MAX);
    }

    /** The latitude of the upper edge, in units of {@link Coordinates}. */
    public int north() {
        return units(up() + height(), Coordinates.LATITUDE_MAX);
    }

    /** The longitude of the left edge, in units of {@link Coordinates}. */
    public int west() {
        return units(across(), Coordinates.LONGITUDE_MAX);
    }

    /**
     * The longitude of the right edge, in units of {@link Coordinates}; 180 degrees at the
     * antimeridian.
     */
    public int east() {
        return units(across() + width(), Coordinates.LONGITUDE_MAX);
    }

    /** The subcells whose prefix is {@code moreBits} longer, in geohash order. */
    public List<Cell> parts(int moreBits) {
        List<Cell> parts = new ArrayList<>(1 << moreBits);
        for (long part = 0; part < 1L << moreBits; part++) {
            parts.add(new Cell(geohash | part << (Long.SIZE - bits - moreBits), bits + moreBits));
        }
        return parts;
    }

    /** The highest geohash in the cell. */
    public long last() {
        return bits == Long.SIZE ? geohash : geohash | -1L >>> bits;
    }

    /** The steps of longitude from the antimeridian to the left edge. */
    public long across() {
        return Integer.toUnsignedLong(Geohash.across(geohash));
    }

    /** The steps of latitude from the south pole to the lower edge. */
    public long up() {
        return Integer.toUnsignedLong(Geohash.up(geohash));
    }

    /** The width in steps of longitude. */
    public long width() {
        return 1L << (Integer.SIZE - (bits + 1) / 2);
    }

    /** The height in steps of latitude. */
    public long height() {
        return 1L << (Integer.SIZE - bits / 2);
    }

    private static int units(long steps, int degreesMax) {
        long half = (long) degreesMax * Coordinates.UNITS_PER_DEGREE;
        return (int) (((steps * half) >> (Integer.SIZE - 1)) - half);
    }
}

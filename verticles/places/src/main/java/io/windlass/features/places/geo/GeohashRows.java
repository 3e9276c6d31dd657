package io.windlass.features.places.geo;

import io.windlass.base.collect.RankTree;
import io.windlass.base.geo.Cell;
import io.windlass.base.geo.Geohash;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;

/**
 * Points as rows in the order of their geohashes: the points of a cell are next to each other.
 *
 * <p>A search starts with the cells that cover its circle, and refines dense cells by one geohash
 * character at a time.
 */
public final class GeohashRows implements PointIndex {
    /** A cell with at most this many points is scanned instead of subdivided. */
    private static final int READ_MAX = 256;

    private final RankTree rows = new RankTree(new ByMember());

    @Override
    public void add(long geohash, int member) {
        rows.add(score(geohash), member);
    }

    @Override
    public void remove(long geohash, int member) {
        rows.remove(score(geohash), member);
    }

    @Override
    public int size() {
        return rows.size();
    }

    @Override
    public long memoryBytes() {
        return rows.memoryBytes();
    }

    @Override
    public List<? extends CellPoints> blocks(Circle circle) {
        return ranges(circle.cover(Geohash.CHARACTER_BITS));
    }

    private List<Range> ranges(List<Cell> cells) {
        List<Range> ranges = new ArrayList<>();
        long next = 0;
        int before = 0;
        for (Cell cell : cells) {
            // Most cells begin where the one before them ends.
            int from = cell.geohash() == next ? before : rows.above(score(cell.geohash()));
            next = cell.last() + 1;
            before = next == 0 ? rows.size() : rows.above(score(next));
            if (before > from) {
                ranges.add(new Range(cell, from, before - from));
            }
        }
        return ranges;
    }

    /** Maps ascending unsigned geohashes to the tree's descending signed scores. */
    private static long score(long geohash) {
        return ~(geohash ^ Long.MIN_VALUE);
    }

    /** The rows of a cell. */
    private final class Range implements CellPoints {
        private final Cell cell;
        private final int from;
        private final int size;

        Range(Cell cell, int from, int size) {
            this.cell = cell;
            this.from = from;
            this.size = size;
        }

        @Override
        public Cell cell() {
            return cell;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public List<Range> parts() {
            boolean isRead = size <= READ_MAX || cell.bits() + Geohash.CHARACTER_BITS > Long.SIZE;
            return isRead ? List.of() : ranges(cell.parts(Geohash.CHARACTER_BITS));
        }

        @Override
        public void read(Reader reader) {
            // The mapping between geohash and score is its own inverse.
            rows.read(from, size, (place, score, member) -> reader.read(score(score), member));
        }
    }

    private static final class ByMember implements RankTree.Order {
        @Override
        public boolean isBefore(int member, int other) {
            return member < other;
        }

        @Override
        public boolean isLevel(int member, int other) {
            return true;
        }
    }
}

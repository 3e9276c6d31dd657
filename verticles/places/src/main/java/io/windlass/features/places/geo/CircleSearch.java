package io.windlass.features.places.geo;

import io.windlass.base.geo.Cell;
import io.windlass.base.geo.Centre;
import io.windlass.base.geo.Sphere;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Finds the points of an index that lie in a circle, nearest first, and counts them.
 *
 * <p>Cells are visited in order of distance until no remaining cell can contain a nearer point (G.
 * Hjaltason, H. Samet, Distance Browsing in Spatial Databases, 1999). To count, only the cells on
 * the edge of the circle are read.
 */
public final class CircleSearch {
    private final PointIndex index;
    private final Circle circle;
    private final Rectangle bounds;
    private final boolean isUnbounded;
    private final Centre centre;
    private final double limit;
    private final Members members;
    private final List<Visit> visits = new ArrayList<>();
    private int tested;

    /** Filters and orders the members of an index for a search. */
    public interface Members {
        /** Whether every member matches, so that a cell can be counted without scanning it. */
        boolean isEachWanted();

        /** Whether {@code member} matches the filter. */
        boolean isWanted(int member);

        /** Orders members at equal distance: negative if {@code member} comes first. */
        int compare(int member, int other);
    }

    /** A page cursor: a distance, and a position among the members at exactly that distance. */
    public interface Start {
        /** The start of the first page. */
        Start NEAREST = new Start() {
            @Override
            public double haversine() {
                return -1;
            }

            @Override
            public boolean isBehind(int member) {
                return true;
            }
        };

        /** The distance, in the form of {@link Found#haversine}. */
        double haversine();

        /** Whether a member at exactly this distance is on the page or a later one. */
        boolean isBehind(int member);
    }

    /**
     * A point that was found.
     *
     * @param haversine the haversine of the distance, which grows with the distance
     */
    public record Found(int member, double haversine) {
        /** The distance along the surface, in metres. */
        public double metres() {
            return Sphere.metres(haversine);
        }
    }

    /**
     * A cell that was counted.
     *
     * @param points the number of points in the cell
     * @param isRead whether the points were scanned one by one
     */
    public record Visit(Cell cell, int points, boolean isRead) {}

    private record Waiting(double haversine, CellPoints block) {}

    /** A search that has found nothing yet. */
    public CircleSearch(PointIndex index, Circle circle, Members members) {
        this(index, circle, Rectangle.WORLD, members);
    }

    /** A search in that part of the circle which lies within {@code bounds}. */
    public CircleSearch(PointIndex index, Circle circle, Rectangle bounds, Members members) {
        this.bounds = bounds;
        isUnbounded = bounds.equals(Rectangle.WORLD);
        this.index = index;
        this.circle = circle;
        this.members = members;
        centre = new Centre(circle.centre());
        limit = Sphere.haversineOfMetres(circle.radiusMetres());
    }

    /** Returns up to {@code countMax} (at least 1) nearest points after {@code start}. */
    public List<Found> nearest(Start start, int countMax) {
        Page page = new Page(start, countMax);
        PriorityQueue<Waiting> queue = new PriorityQueue<>(Comparator.comparingDouble(Waiting::haversine));
        offer(index.blocks(circle), page, queue);
        while (!queue.isEmpty() && queue.peek().haversine <= page.limit) {
            CellPoints block = queue.remove().block;
            List<? extends CellPoints> parts = block.parts();
            if (parts.isEmpty()) {
                tested += block.size();
                block.read(page);
            } else {
                offer(parts, page, queue);
            }
        }
        return page.found();
    }

    /** The number of points in the circle. */
    public int count() {
        int count = 0;
        for (CellPoints block : index.blocks(circle)) {
            count += count(block);
        }
        return count;
    }

    /** The cells that were counted. */
    public List<Visit> visits() {
        return visits;
    }

    /** The number of points that were examined. */
    public int tested() {
        return tested;
    }

    private void offer(List<? extends CellPoints> blocks, Page page, PriorityQueue<Waiting> queue) {
        for (CellPoints block : blocks) {
            if (mayMatch(block)) {
                double haversine = centre.nearest(block.cell());
                if (haversine <= page.limit && centre.farthest(block.cell()) >= page.from) {
                    queue.add(new Waiting(haversine, block));
                }
            }
        }
    }

    private boolean mayMatch(CellPoints block) {
        return block.size() > 0 && (isUnbounded || bounds.touches(block.cell()));
    }

    private boolean isWanted(long geohash, int member) {
        return (isUnbounded || bounds.contains(geohash)) && members.isWanted(member);
    }

    private int count(CellPoints block) {
        if (!mayMatch(block) || centre.nearest(block.cell()) > limit) {
            return 0;
        }
        if (members.isEachWanted()
                && centre.farthest(block.cell()) <= limit
                && (isUnbounded || bounds.covers(block.cell()))) {
            visits.add(new Visit(block.cell(), block.size(), false));
            return block.size();
        }
        List<? extends CellPoints> parts = block.parts();
        int count = 0;
        if (parts.isEmpty()) {
            visits.add(new Visit(block.cell(), block.size(), true));
            tested += block.size();
            Counter counter = new Counter();
            block.read(counter);
            return counter.count;
        }
        for (CellPoints part : parts) {
            count += count(part);
        }
        return count;
    }

    private final class Counter implements CellPoints.Reader {
        private int count;

        @Override
        public void read(long geohash, int member) {
            if (centre.haversine(geohash) <= limit && isWanted(geohash, member)) {
                count++;
            }
        }
    }

    /** The nearest points so far, in their order. */
    private final class Page implements CellPoints.Reader {
        private final Start start;
        private final double from;
        private final double[] haversines;
        private final int[] found;
        private int count;

        /** The cut-off distance: the circle's edge, or the last point of a full page. */
        private double limit = CircleSearch.this.limit;

        Page(Start start, int countMax) {
            this.start = start;
            this.from = start.haversine();
            haversines = new double[countMax];
            found = new int[countMax];
        }

        @Override
        public void read(long geohash, int member) {
            double haversine = centre.haversine(geohash);
            if (haversine < from || haversine > limit || !isWanted(geohash, member)) {
                return;
            }
            if (haversine == from && !start.isBehind(member)) {
                return;
            }
            int at = placeOf(haversine, member);
            if (at == found.length) {
                return;
            }
            int moved = Math.min(count, found.length - 1) - at;
            System.arraycopy(haversines, at, haversines, at + 1, moved);
            System.arraycopy(found, at, found, at + 1, moved);
            haversines[at] = haversine;
            found[at] = member;
            count = Math.min(count + 1, found.length);
            if (count == found.length) {
                limit = haversines[count - 1];
            }
        }

        private int placeOf(double haversine, int member) {
            int low = 0;
            int high = count;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (isBefore(haversine, member, middle)) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
            return low;
        }

        private boolean isBefore(double haversine, int member, int at) {
            return haversine != haversines[at] ? haversine < haversines[at] : members.compare(member, found[at]) < 0;
        }

        List<Found> found() {
            List<Found> list = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                list.add(new Found(found[i], haversines[i]));
            }
            return list;
        }
    }
}

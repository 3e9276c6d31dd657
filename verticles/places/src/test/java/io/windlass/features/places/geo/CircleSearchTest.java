package io.windlass.features.places.geo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.geo.Centre;
import io.windlass.base.geo.Coordinates;
import io.windlass.base.geo.Places;
import io.windlass.base.geo.Sphere;
import io.windlass.features.places.geo.CircleSearch.Found;
import io.windlass.features.places.geo.CircleSearch.Members;
import io.windlass.features.places.geo.CircleSearch.Start;
import io.windlass.features.places.geo.CircleSearch.Visit;
import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CircleSearchTest {
    private static final int POINTS = 3_000;
    private static final int SEARCHES = 60;
    private static final Coordinates PARIS = Coordinates.ofDegrees(48.85, 2.35);

    private final List<PointIndex> indexes = List.of(new GeohashRows(), new Quadtree());

    /** The place of each member; none if it is not in the indexes. */
    private final Coordinates[] points = new Coordinates[POINTS];

    /** Selects every {@code each}-th member, and puts the higher number first on a tie. */
    private record Some(int each) implements Members {
        @Override
        public boolean isEachWanted() {
            return each == 1;
        }

        @Override
        public boolean isWanted(int member) {
            return member % each == 0;
        }

        @Override
        public int compare(int member, int other) {
            return Integer.compare(other, member);
        }
    }

    @Seeds(40)
    void bothIndexesFindWhatALookAtEveryPointFinds(long seed) {
        Random random = new Random(seed);
        Coordinates city = Places.anywhere(random);
        double spread = Math.pow(10, 2 + random.nextInt(6));
        for (int member = 0; member < POINTS; member++) {
            boolean isShared = member > 0 && random.nextInt(10) == 0;
            put(member, isShared ? points[member - 1] : Places.near(city, spread, random));
        }
        compare(city, spread, random);

        for (int member = 0; member < POINTS; member++) {
            if (random.nextInt(10) > 0) {
                put(member, null);
            } else {
                put(member, Places.near(city, spread / 10, random));
            }
        }
        compare(city, spread, random);

        IntStream.range(0, POINTS).forEach(member -> put(member, null));
        for (PointIndex index : indexes) {
            assertEquals(0, index.size());
            assertEquals(List.of(), search(index, Circle.globe(city), 1).nearest(Start.NEAREST, 9));
        }
    }

    @Seeds(20)
    void aRectangleHasThePointsBetweenItsEdges(long seed) {
        Random random = new Random(seed);
        Coordinates city = seed % 2 == 0 ? Places.anywhere(random) : Coordinates.ofDegrees(-17, 180);
        double spread = Math.pow(10, 2 + random.nextInt(6));
        IntStream.range(0, POINTS).forEach(one -> put(one, Places.near(city, spread, random)));
        for (int i = 0; i < 10; i++) {
            Coordinates one = points[random.nextInt(POINTS)];
            Coordinates other = points[random.nextInt(POINTS)];
            Coordinates low = one.latitudeUnits() < other.latitudeUnits() ? one : other;
            Coordinates high = low.equals(one) ? other : one;
            List<Integer> expected = IntStream.range(0, POINTS)
                    .filter(member -> isBetween(low, points[member], high))
                    .boxed()
                    .toList();
            Rectangle bounds = Rectangle.of(low, high);
            for (PointIndex index : indexes) {
                Circle globe = Circle.globe(bounds.middle());
                CircleSearch search = new CircleSearch(index, globe, bounds, new Some(1));
                assertEquals(expected.size(), search.count());
                List<Found> found = search.nearest(Start.NEAREST, POINTS);
                assertEquals(
                        expected, found.stream().map(Found::member).sorted().toList());
            }
        }
    }

    private static boolean isBetween(Coordinates low, Coordinates point, Coordinates high) {
        long around = 360L * Coordinates.UNITS_PER_DEGREE;
        long west = low.longitudeUnits();
        return low.latitudeUnits() <= point.latitudeUnits()
                && point.latitudeUnits() <= high.latitudeUnits()
                && Math.floorMod(point.longitudeUnits() - west, around)
                        <= Math.floorMod(high.longitudeUnits() - west, around);
    }

    @Test
    void aSearchReadsTheEdgeOfItsCircleOnly() {
        Random random = new Random(7);
        for (int member = 0; member < POINTS; member++) {
            put(member, Places.near(PARIS, 5_000, random));
        }
        for (PointIndex index : indexes) {
            CircleSearch search = search(index, new Circle(PARIS, 4_000), 1);
            int count = search.count();
            assertTrue(search.tested() < count, () -> search.tested() + " of " + count);
            int whole = search.visits().stream()
                    .filter(visit -> !visit.isRead())
                    .mapToInt(Visit::points)
                    .sum();
            assertTrue(whole > 0 && whole < count, () -> whole + " of " + count);
        }
    }

    @Test
    void manyPointsInOnePlaceAreNoTrouble() {
        for (int member = 0; member < POINTS; member++) {
            put(member, PARIS);
        }
        for (PointIndex index : indexes) {
            CircleSearch search = search(index, new Circle(PARIS, 0), 1);
            assertEquals(POINTS, search.count());
            assertEquals(
                    List.of(POINTS - 1, POINTS - 2),
                    search.nearest(Start.NEAREST, 2).stream().map(Found::member).toList());
        }
    }

    private void put(int member, Coordinates place) {
        for (PointIndex index : indexes) {
            if (points[member] != null) {
                index.remove(points[member].geohash(), member);
            }
            if (place != null) {
                index.add(place.geohash(), member);
            }
        }
        points[member] = place;
    }

    private void compare(Coordinates city, double spread, Random random) {
        for (int i = 0; i < SEARCHES; i++) {
            Coordinates centre = random.nextInt(5) == 0 ? Places.anywhere(random) : Places.near(city, spread, random);
            Circle circle =
                    random.nextInt(5) == 0 ? Circle.globe(centre) : new Circle(centre, random.nextDouble(spread));
            int each = 1 + 2 * random.nextInt(2);
            List<Integer> expected = expected(circle, each);
            for (PointIndex index : indexes) {
                assertEquals(expected.size(), search(index, circle, each).count());
                assertEquals(expected, pages(index, circle, each, 1 + random.nextInt(700)));
            }
        }
    }

    private List<Integer> expected(Circle circle, int each) {
        Centre centre = new Centre(circle.centre());
        double limit = Sphere.haversineOfMetres(circle.radiusMetres());
        List<Found> found = new ArrayList<>();
        for (int member = 0; member < POINTS; member += each) {
            if (points[member] != null) {
                found.add(new Found(member, centre.haversine(points[member].geohash())));
            }
        }
        return found.stream()
                .filter(one -> one.haversine() <= limit)
                .sorted(Comparator.comparingDouble(Found::haversine)
                        .thenComparing(Found::member, Comparator.reverseOrder()))
                .map(Found::member)
                .toList();
    }

    /** All that a search finds, page by page. */
    private List<Integer> pages(PointIndex index, Circle circle, int each, int countMax) {
        List<Integer> all = new ArrayList<>();
        Start start = Start.NEAREST;
        while (true) {
            List<Found> page = search(index, circle, each).nearest(start, countMax);
            page.forEach(found -> all.add(found.member()));
            if (page.size() < countMax) {
                return all;
            }
            start = behind(page.get(countMax - 1));
        }
    }

    private static Start behind(Found last) {
        return new Start() {
            @Override
            public double haversine() {
                return last.haversine();
            }

            @Override
            public boolean isBehind(int member) {
                return member < last.member();
            }
        };
    }

    private static CircleSearch search(PointIndex index, Circle circle, int each) {
        return new CircleSearch(index, circle, new Some(each));
    }
}

package io.windlass.perf.bench;

import io.windlass.base.geo.Circle;
import io.windlass.base.geo.CircleSearch;
import io.windlass.base.geo.CircleSearch.Found;
import io.windlass.base.geo.Coordinates;
import io.windlass.base.geo.GeohashRows;
import io.windlass.base.geo.PointIndex;
import io.windlass.base.geo.Quadtree;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.DensePlaces;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.OwnRedis;
import io.windlass.perf.bench.load.Scratch;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench search}. */
@Command(
        name = "search",
        description = {
            "Finds the nearest 100 points in circles around dense places, and how many there are,",
            "in both indexes and in a Redis. Figures are CPU time of a search, without HTTP; that",
            "of Redis includes its protocol. Fails if a distance differs by more than Redis rounds."
        },
        mixinStandardHelpOptions = true)
final class SearchCommand implements Callable<Integer> {
    private static final int NEAREST = 100;
    private static final int BATCH = 1_000;
    private static final int WARM_UP = 2_000;
    private static final double MICROS = 1e6;
    private static final double NANOS_PER_MICRO = 1e3;

    /** Redis rounds coordinates to 0.6 m at most. */
    private static final double ROUNDING_METRES = 0.7;

    @Option(names = "--points", paramLabel = "N", description = "(${DEFAULT-VALUE})")
    private int points = 1_000_000;

    @Option(
            names = "--compared",
            paramLabel = "N",
            description = "random searches whose results are compared (${DEFAULT-VALUE})")
    private int compared = 10_000;

    private final Random random = new Random(11);
    private final Figures figures = new Figures();
    private Coordinates[] places = {};

    /** All points are wanted. */
    private enum Everybody implements CircleSearch.Members {
        ALL;

        @Override
        public boolean isEachWanted() {
            return true;
        }

        @Override
        public boolean isWanted(int member) {
            return true;
        }

        @Override
        public int compare(int member, int other) {
            return Integer.compare(member, other);
        }
    }

    @Override
    public Integer call() {
        places = DensePlaces.of(points, random);
        PointIndex quadtree = new Quadtree();
        PointIndex geohash = new GeohashRows();
        for (int i = 0; i < points; i++) {
            quadtree.add(places[i].geohash(), i);
            geohash.add(places[i].geohash(), i);
        }
        figures.number("points", (long) points);
        try (Scratch scratch = Scratch.make();
                OwnRedis redis = new OwnRedis(scratch.path())) {
            load(redis);
            measure("500m", 500, 2_000, quadtree, geohash, redis);
            measure("5km", 5_000, 100, quadtree, geohash, redis);
            measure("20km", 20_000, 10, quadtree, geohash, redis);
            for (int i = 0; i < compared; i++) {
                compare(i % 2 == 0 ? quadtree : geohash, redis);
            }
        }
        figures.number("compared", (long) compared)
                .text("jdk", Runtime.version().toString())
                .print(System.out);
        return 0;
    }

    private void load(OwnRedis redis) {
        for (int from = 0; from < points; from += BATCH) {
            List<String> add = new ArrayList<>(List.of("GEOADD", "g"));
            for (int i = from; i < Math.min(points, from + BATCH); i++) {
                add.add(degrees(places[i].longitude()));
                add.add(degrees(places[i].latitude()));
                add.add(Integer.toString(i));
            }
            redis.ask(List.of(add));
        }
    }

    private void measure(
            String name,
            int radius,
            int searches,
            PointIndex quadtree,
            PointIndex geohash,
            OwnRedis redis) {
        double own = micros(quadtree, radius);
        double before = redis.cpuSeconds();
        IntStream.range(0, searches).forEach(i -> ask(redis, anywhere(), radius));
        double theirs = (redis.cpuSeconds() - before) * MICROS / searches;
        figures.number("quadtree_" + name + "_us", own)
                .number("geohash_" + name + "_us", micros(geohash, radius))
                .number("redis_" + name + "_us", theirs)
                .number("ratio_" + name, theirs / own);
    }

    /** CPU time of a search, after some to warm up. */
    private double micros(PointIndex index, int radius) {
        IntConsumer search =
                i -> {
                    CircleSearch one = search(index, anywhere(), radius);
                    one.nearest(CircleSearch.Start.NEAREST, NEAREST);
                    one.count();
                };
        IntStream.range(0, WARM_UP).forEach(search);
        long before = cpuNanos();
        IntStream.range(0, WARM_UP).forEach(search);
        return (cpuNanos() - before) / NANOS_PER_MICRO / WARM_UP;
    }

    private void compare(PointIndex index, OwnRedis redis) {
        Coordinates centre = anywhere();
        int radius = 1 + random.nextInt(2_000);
        List<Found> own =
                search(index, centre, radius).nearest(CircleSearch.Start.NEAREST, NEAREST);
        List<Double> theirs = ask(redis, centre, radius);
        for (int i = 0; i < Math.max(own.size(), theirs.size()); i++) {
            // A point on the edge may be in one circle and not in the other.
            double metres = i < own.size() ? own.get(i).metres() : radius;
            double other = i < theirs.size() ? theirs.get(i) : radius;
            if (Math.abs(metres - other) > ROUNDING_METRES) {
                throw new BenchException(
                        "around "
                                + centre
                                + " point "
                                + i
                                + " is at "
                                + metres
                                + " m, in Redis at "
                                + other);
            }
        }
    }

    /** The distances of the nearest points. */
    private static List<Double> ask(OwnRedis redis, Coordinates centre, int radius) {
        List<String> search =
                List.of(
                        "GEOSEARCH",
                        "g",
                        "FROMLONLAT",
                        degrees(centre.longitude()),
                        degrees(centre.latitude()),
                        "BYRADIUS",
                        Integer.toString(radius),
                        "m",
                        "ASC",
                        "COUNT",
                        Integer.toString(NEAREST),
                        "WITHDIST");
        return ((List<?>) redis.ask(List.of(search)).get(0))
                .stream().map(one -> Double.valueOf((String) ((List<?>) one).get(1))).toList();
    }

    private static CircleSearch search(PointIndex index, Coordinates centre, int radius) {
        return new CircleSearch(index, new Circle(centre, radius), Everybody.ALL);
    }

    /** Searches begin where the points are. */
    private Coordinates anywhere() {
        return places[random.nextInt(points)];
    }

    private static String degrees(double value) {
        return String.format(Locale.ROOT, "%.7f", value);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}

package io.windlass.perf.bench;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.base.geo.Coordinates;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.BusyConnections;
import io.windlass.perf.bench.load.DensePlaces;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.OwnRedis;
import io.windlass.perf.bench.load.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench search}. */
@Command(
        name = "search",
        description = {
            "Finds the nearest 100 points in circles around dense places, and how many there are:",
            "over HTTP in both indexes of a node, and with GEOSEARCH over the port of a Redis.",
            "Figures are the CPU time of each server for a search, with 64 connections. Fails if a distance differs."
        },
        mixinStandardHelpOptions = true)
final class SearchCommand implements Runnable {
    private static final int NEAREST = 100;
    private static final int BATCH = 1_000;
    private static final int CONNECTIONS = 64;
    private static final double MICROS = 1e6;

    /** Redis rounds coordinates to 0.6 m at most, and the node distances to 0.1 m. */
    private static final double ROUNDING_METRES = 0.8;

    private static final List<String> INDEXES = List.of("quadtree", "geohash");

    @Option(names = "--points", paramLabel = "N", description = "(${DEFAULT-VALUE})")
    private int points = 1_000_000;

    @Option(
            names = "--compared",
            paramLabel = "N",
            description = "random searches whose results are compared (${DEFAULT-VALUE})")
    private int compared = 10_000;

    @Option(
            names = "--searches",
            paramLabel = "N",
            description = "for each radius and index in a round (${DEFAULT-VALUE})")
    private int searches = 10_000;

    @Option(names = "--rounds", paramLabel = "N", description = "after one to warm up (${DEFAULT-VALUE})")
    private int rounds = 1;

    private final Random random = new Random(11);
    private final Figures figures = new Figures();
    private Coordinates[] places = {};

    @Override
    public void run() {
        places = DensePlaces.of(points, random);
        try (Subject node = Subject.start();
                OwnRedis redis = new OwnRedis(node.directory())) {
            load(redis);
            load(node);
            for (int round = 0; round <= rounds; round++) {
                figures.number("round", round);
                measure("500m", 500, node, redis, Math.max(1, searches / 5));
                measure("5km", 5_000, node, redis, Math.max(1, searches / 100));
                measure("20km", 20_000, node, redis, Math.max(1, searches / 1_000));
                if (round > 0) {
                    figures.print(System.out);
                }
            }
            for (int i = 0; i < compared; i++) {
                compare(node, INDEXES.get(i % INDEXES.size()), redis);
            }
        }
        new Figures()
                .number("points", points)
                .number("compared", compared)
                .jdk()
                .print(System.out);
    }

    private void load(Subject node) {

        for (int from = 0; from < points; from += BATCH) {
            StringJoiner body = new StringJoiner(",", "{\"businesses\":[", "]}");
            for (int i = from; i < Math.min(points, from + BATCH); i++) {
                body.add(String.format(
                        Locale.ROOT,
                        "{\"business_id\":\"%d\",\"name\":\"Shop\",\"category\":\"shop\","
                                + "\"latitude\":%.7f,\"longitude\":%.7f}",
                        i,
                        places[i].latitude(),
                        places[i].longitude()));
            }
            node.send("POST", "/v1/businesses/batch", body.toString());
        }
        String world = node.get("/v1/search/within?bbox=-180,-90,180,90&limit=1");
        if (new JsonObject(world).getInteger("total", 0) != points) {
            throw new BenchException("the node lacks some of the points: " + world);
        }
    }

    private void load(OwnRedis redis) {
        for (int from = 0; from < points; from += BATCH) {
            List<String> add = new ArrayList<>(List.of("GEOADD", "g"));
            for (int i = from; i < Math.min(points, from + BATCH); i++) {
                add.add(degrees(places[i].longitude()));
                add.add(degrees(places[i].latitude()));
                add.add(Integer.toString(i));
            }
            redis.ask(add);
        }
    }

    /** Redis gets fewer searches, since it needs up to half a second for one. */
    private void measure(String name, int radius, Subject node, OwnRedis redis, int ofRedis) {
        double theirs;
        try (BusyConnections connections = new BusyConnections(redis.port(), CONNECTIONS, false)) {
            theirs = micros(
                    redis::cpuSeconds,
                    connections,
                    ofRedis,
                    () -> String.join(" ", geoSearch(anywhere(), radius)) + "\r\n");
        }
        figures.number("redis_" + name + "_us", theirs);
        for (String index : INDEXES) {
            try (BusyConnections connections =
                    new BusyConnections(node.address().port(), CONNECTIONS, true)) {
                double own = micros(
                        () -> node.cpuSeconds().orElseThrow(),
                        connections,
                        searches,
                        () -> "GET " + target(index, anywhere(), radius) + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
                figures.number(index + "_" + name + "_us", own);
                if (index.equals(INDEXES.get(0))) {
                    figures.number("ratio_" + name, theirs / own);
                }
            }
        }
    }

    /** The CPU time of a server for one search. */
    private static double micros(
            DoubleSupplier cpuSeconds, BusyConnections connections, int count, Supplier<String> search) {
        double before = cpuSeconds.getAsDouble();
        connections.exchange(count, search);
        return (cpuSeconds.getAsDouble() - before) * MICROS / count;
    }

    private void compare(Subject node, String index, OwnRedis redis) {
        Coordinates centre = anywhere();
        int radius = 1 + random.nextInt(2_000);
        JsonArray own = new JsonObject(search(node, index, centre, radius)).getJsonArray("businesses");
        List<Double> theirs = ask(redis, centre, radius);
        for (int i = 0; i < Math.max(own.size(), theirs.size()); i++) {
            // A point on the edge may be in one circle and not in the other.
            double metres = i < own.size() ? own.getJsonObject(i).getDouble("distance_m") : radius;
            double other = i < theirs.size() ? theirs.get(i) : radius;
            if (Math.abs(metres - other) > ROUNDING_METRES) {
                throw new BenchException(
                        "around " + centre + " point " + i + " is at " + metres + " m, in Redis at " + other);
            }
        }
    }

    /** The distances of the nearest points. */
    private static List<Double> ask(OwnRedis redis, Coordinates centre, int radius) {
        return ((List<?>) redis.ask(geoSearch(centre, radius)))
                .stream()
                        .map(one -> Double.valueOf((String) ((List<?>) one).get(1)))
                        .toList();
    }

    private static List<String> geoSearch(Coordinates centre, int radius) {
        return List.of(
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
    }

    private static String target(String index, Coordinates centre, int radius) {
        return String.format(
                Locale.ROOT,
                "/v1/search/nearby?latitude=%.7f&longitude=%.7f&radius=%d" + "&limit=%d&index=%s",
                centre.latitude(),
                centre.longitude(),
                radius,
                NEAREST,
                index);
    }

    private static String search(Subject node, String index, Coordinates centre, int radius) {
        String answer = node.get(target(index, centre, radius));
        if (!answer.startsWith("{\"total\":")) {
            throw new BenchException("the node answers " + answer);
        }
        return answer;
    }

    /** Searches begin where the points are. */
    private Coordinates anywhere() {
        return places[random.nextInt(points)];
    }

    private static String degrees(double value) {
        return String.format(Locale.ROOT, "%.7f", value);
    }
}

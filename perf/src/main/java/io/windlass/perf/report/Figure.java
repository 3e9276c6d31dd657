package io.windlass.perf.report;

import java.util.List;

/**
 * A row of the table.
 *
 * @param title what was measured; names the row
 * @param step the step of {@code perf/report} that measures it
 * @param key the key of the value in the step's output
 * @param peers the comparisons from the same run
 */
record Figure(String title, String step, String key, List<Peer> peers) {
    private static final String RATE = "transfers_per_s";

    /**
     * Another program, or a baseline, that was measured in the same run.
     *
     * @param name the name shown in the table
     * @param step the step that measures it
     * @param key the key of the value in that step's output
     */
    record Peer(String name, String step, String key) {}

    /** All rows that {@code perf/report} can measure, in the order of the table. */
    static final List<Figure> ALL =
            List.of(
                    rate("binary batches of 8,192, 2 connections", "binary8192"),
                    rate("the same on JDK 25", "binary8192-25"),
                    rate("the same, one account in all transfers", "binaryhot"),
                    rate("the same, 1,000,000 accounts, 50 million ids seen", "seen"),
                    rate("binary batches of 64, 16 connections", "binary64"),
                    time("the same at half of that rate: p50, us", "binaryhalf", "p50_us"),
                    time("the same at half of that rate: p99, us", "binaryhalf", "p99_us"),
                    time("the same at half of that rate: p99.9, us", "binaryhalf", "p999_us"),
                    of(
                            "longest pause in 10 minutes at half of that rate, ms",
                            "pauses",
                            "longest_pause_ms"),
                    rate("binary single transfers, 1,024 in flight", "binary1024"),
                    of(
                            "binary single transfers, the best of 1 to 4,096 clients, a second",
                            "curve",
                            "peak_per_s"),
                    time("binary, one transfer at a time: p50, us", "binaryone", "p50_us"),
                    rate("JSON batches of 1,000, 16 connections", "batch"),
                    new Figure(
                            "single transfers by HTTP, 64 connections, a second",
                            "single",
                            RATE,
                            List.of(
                                    new Peer("an empty POST", "empty", "requests_per_s"),
                                    new Peer("PostgreSQL", "postgres", RATE),
                                    new Peer("Redis", "redis", RATE))),
                    time("HTTP, one transfer at a time: p50, us", "one", "p50_us"),
                    of(
                            "share answered in time under 5 times the load",
                            "overload",
                            "goodput_5x_share"),
                    cost("processor seconds for a million, binary batches of 8,192", "binary8192"),
                    cost("processor seconds for a million, binary batches of 64", "binary64"),
                    cost("processor seconds for a million, JSON batches", "batch"),
                    cost("processor seconds for a million, single by HTTP", "single"),
                    of("bytes of the log for a transfer", "binary64", "bytes_per_transfer"),
                    of("events replayed at a start, a second", "replay", "events_per_s"),
                    of("events rebuilt by `scripts/replay`, a second", "replay", "rebuilt_per_s"),
                    of(
                            "processor seconds for a million of them",
                            "replay",
                            "rebuilt_cpu_s_per_million"),
                    of("start from a snapshot of 1,000,000 accounts, ms", "ready", "ready_ms"),
                    of("three nodes without a leader after a kill: p50, ms", "failover", "p50_ms"),
                    of("three nodes without a leader after a kill: p99, ms", "failover", "p99_ms"),
                    of(
                            "changes of scores, binary batches of 8,192, a second",
                            "scores",
                            "updates_per_s"),
                    cost("processor seconds for a million changes of scores", "scores"),
                    redis("`ZINCRBY`, 1,000,000 members, 16 in a pipeline", "update"),
                    redis("`ZREVRANK`, the same", "rank"),
                    redis("a member with 4 neighbours on each side, the same", "around"),
                    redis("`ZREVRANGE` of the first 10, the same", "top"),
                    of("a score until 100 watchers have it: p50, us", "live", "p50_us"),
                    new Figure(
                            "locations delivered to friends, 1,000 users with 20 each, a second",
                            "friends",
                            "deliveries_per_s",
                            List.of(new Peer("Node.js with ws", "ws", "deliveries_per_s"))),
                    cost("processor seconds for a million deliveries", "friends"),
                    of(
                            "a location until friends have it, at half load: p99, us",
                            "friendshalf",
                            "p99_us"),
                    of("bytes of memory for an idle WebSocket", "sockets", "bytes_per_socket"),
                    search("500 m", "500m"),
                    search("5 km", "5km"),
                    search("20 km", "20km"));

    private static Figure of(String title, String step, String key) {
        return new Figure(title, step, key, List.of());
    }

    private static Figure rate(String title, String step) {
        return of(title + ", a second", step, RATE);
    }

    private static Figure cost(String title, String step) {
        return of(title, step, "server_cpu_s_per_million");
    }

    /** A latency that includes a disk sync, compared with the sync time from the same run. */
    private static Figure time(String title, String step, String key) {
        String disk = "fdatasync_" + (key.equals("p999_us") ? key : "p50_us");
        return new Figure(title, step, key, List.of(new Peer("the disk alone", step, disk)));
    }

    /** The processor time of a search beside that of Redis; {@code key} names its radius. */
    private static Figure search(String radius, String key) {
        String title =
                "nearest 100 of 1,000,000 points within "
                        + radius
                        + ", and their count, over HTTP: processor time, us";
        Peer redis = new Peer("Redis", "search", "redis_" + key + "_us");
        return new Figure(title, "search", "quadtree_" + key + "_us", List.of(redis));
    }

    /** A command rate, compared with a Redis that syncs each write. */
    private static Figure redis(String title, String name) {
        String key = name + "_per_s";
        Peer redis = new Peer("Redis", "leaderboard", "redis_" + key);
        return new Figure(title + ", a second", "leaderboard", key, List.of(redis));
    }
}
